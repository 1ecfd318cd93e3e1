package dev.eoslint.analyzer.dialect.cloudstream.binding;

import dev.eoslint.analyzer.dialect.spring.boot.BootSettings;
import dev.eoslint.analyzer.kafka.ClientRole;
import dev.eoslint.analyzer.kafka.ConfigKeys;
import dev.eoslint.analyzer.model.Setting;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * What the Kafka Streams binder sets for the clients of a topology: Boot's settings of their role,
 * then those keys of its {@code configuration} that they know, then its properties for the role.
 * All get the role's prefix, so they win over any setting without one.
 *
 * <p>Source: {@code KafkaStreamsBinderSupportAutoConfiguration.streamConfigGlobalProperties} and
 * {@code KafkaBinderConfigurationProperties.mergedConsumerConfiguration}.
 *
 * @param binder the prefix of the binder's properties
 */
record StreamsBinderClients(String binder, BindingView view, ConfigKeys keys) {

  /** The binder or Kafka Streams decides these, whatever is set for other consumers. */
  private static final Set<String> MANAGED =
      Set.of("consumer.group.id", "consumer.enable.auto.commit", "consumer.bootstrap.servers");

  List<Setting> settings() {
    return Stream.concat(of(ClientRole.CONSUMER, "consumer"), of(ClientRole.PRODUCER, "producer"))
        .toList();
  }

  private Stream<Setting> of(ClientRole role, String side) {
    List<Setting> ofStreams = BootSettings.settingsOf(ClientRole.STREAMS, view.binder());
    Predicate<Setting> applies =
        general ->
            keys.find(role, general.key()).isPresent()
                && !general.key().equals("bootstrap.servers");
    Stream<Setting> inherited =
        Stream.concat(
            BootSettings.settingsOf(role, view.binder()).stream()
                .filter(boot -> !ofStreams.contains(boot) || applies.test(boot))
                .map(view::spelled),
            view.map(binder + ".configuration").stream().filter(applies));
    return Stream.concat(
            inherited.filter(setting -> !MANAGED.contains(side + "." + setting.key())),
            view.map(binder + "." + side + "-properties").stream())
        .map(setting -> prefixed(side + ".", setting));
  }

  private static Setting prefixed(String prefix, Setting setting) {
    String key = setting.key().startsWith(prefix) ? setting.key() : prefix + setting.key();
    return new Setting(key, setting.value(), setting.site(), setting.spelling(), false);
  }
}
