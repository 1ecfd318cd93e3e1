package dev.eoslint.analyzer.dialect.cloudstream.binding;

import dev.eoslint.analyzer.config.spring.SpringProperty;
import dev.eoslint.analyzer.dialect.spring.boot.BootSettings;
import dev.eoslint.analyzer.kafka.ClientRole;
import dev.eoslint.analyzer.kafka.ConfigConstants;
import dev.eoslint.analyzer.model.ClientConfig;
import dev.eoslint.analyzer.model.FrameworkDefault;
import dev.eoslint.analyzer.model.KeyNaming;
import dev.eoslint.analyzer.model.Setting;
import dev.eoslint.analyzer.model.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What the message binder gives to its consumers and producers.
 *
 * <p>Source: {@code BindingUtils} and {@code KafkaBinderConfigurationProperties} of the binder.
 */
public record BinderSettings(Binders binders, ConfigConstants constants) {
  private static final String BINDER = BindingView.KAFKA + ".binder";
  private static final String AUTO_COMMIT = "enable.auto.commit";
  private static final String GROUP = "group.id";
  private static final String OFFSET_RESET = "auto.offset.reset";
  private static final String TRANSACTIONAL_ID = "transactional.id";

  /** Returns the configuration of the binding's consumer. */
  public ClientConfig consumer(BindingView view) {
    List<Setting> settings = new ArrayList<>(shared(ClientRole.CONSUMER, "consumer", view));
    // The binder drops these two, except from the configuration of a binding.
    settings.removeIf(setting -> setting.key().equals(AUTO_COMMIT) || setting.key().equals(GROUP));
    view.common("group").ifPresent(group -> settings.add(view.setting(GROUP, group, group.key())));
    settings.addAll(ofBinding("consumer", view));
    view.kafka("consumer.start-offset")
        .ifPresent(
            start -> settings.add(view.setting(OFFSET_RESET, lowerCase(start), start.key())));
    List<FrameworkDefault> defaults =
        List.of(
            new FrameworkDefault(AUTO_COMMIT, "false", "the Kafka binder turns it off"),
            BootSettings.BOOT_ISOLATION,
            new FrameworkDefault(
                OFFSET_RESET,
                view.common("group").isPresent() ? "earliest" : "latest",
                "the Kafka binder sets it"));
    return config(ClientRole.CONSUMER, settings, defaults, view)
        .withIgnored(BootSettings.deadIsolation(view.binder()))
        .withNaming(
            naming(
                view,
                "consumer",
                Map.of(
                    AUTO_COMMIT,
                    BindingView.KAFKA + ".default.consumer.configuration." + AUTO_COMMIT)));
  }

  /** Returns the configuration of the binding's producer: with transactions, that of the binder. */
  public ClientConfig producer(BindingView view) {
    List<Setting> settings = new ArrayList<>(view.field(BINDER + ".required-acks", "acks"));
    settings.addAll(shared(ClientRole.PRODUCER, "producer", view));
    boolean transactional = view.transactionIdPrefix().isPresent();
    if (transactional) {
      settings.addAll(view.map(BINDER + ".transaction.producer.configuration"));
      settings.addAll(view.field(BindingView.PREFIX, TRANSACTIONAL_ID));
    } else {
      settings.addAll(ofBinding("producer", view));
    }
    FrameworkDefault acks =
        binders.isBefore(5, 0, 2)
            ? new FrameworkDefault("acks", "1", "The Kafka binder sets acks=1 before version 5.0.2")
            : new FrameworkDefault("acks", "all", "The Kafka binder sets acks=all");
    ClientConfig config =
        config(ClientRole.PRODUCER, settings, List.of(acks), view)
            .withNaming(
                naming(
                    view,
                    "producer",
                    Map.of(
                        "acks",
                        view.inBinder(BINDER + ".required-acks"),
                        TRANSACTIONAL_ID,
                        view.inBinder(BindingView.PREFIX))));
    boolean leftToEnvironment =
        !transactional
            && view.binder()
                .find(BindingView.PREFIX)
                .filter(prefix -> prefix.value().text().isEmpty())
                .isPresent();
    return leftToEnvironment || mayHaveOwnSettings(view) ? config.asIncomplete() : config;
  }

  /** A binding whose name is computed may be any of those that have settings. */
  private static boolean mayHaveOwnSettings(BindingView view) {
    return view.name().isEmpty()
        && view.transactionIdPrefix().isEmpty()
        && view.binder().under(BindingView.KAFKA + ".bindings").stream()
            .anyMatch(property -> property.key().contains(".producer."));
  }

  private List<Setting> shared(ClientRole role, String side, BindingView view) {
    List<Setting> settings = new ArrayList<>();
    BootSettings.settingsOf(role, view.binder()).forEach(boot -> settings.add(view.spelled(boot)));
    view.map(BINDER + ".configuration").stream()
        .filter(setting -> constants.nameOf(role, setting.key()).isPresent())
        .forEach(settings::add);
    settings.addAll(view.map(BINDER + "." + side + "-properties"));
    settings.addAll(view.brokers(BINDER));
    return settings;
  }

  private static List<Setting> ofBinding(String side, BindingView view) {
    String map = side + ".configuration";
    return Stream.of(BindingView.KAFKA + ".default." + map, view.kafkaKey(map))
        .distinct()
        .flatMap(prefix -> view.map(prefix).stream())
        .toList();
  }

  private static SpringProperty lowerCase(SpringProperty constant) {
    return constant.value() instanceof Value.Known known
        ? new SpringProperty(
            constant.key(),
            new Value.Known(known.literal().toLowerCase(Locale.ROOT), known.origins()),
            constant.site(),
            constant.profile())
        : constant;
  }

  private ClientConfig config(
      ClientRole role, List<Setting> settings, List<FrameworkDefault> defaults, BindingView view) {
    return new ClientConfig(
        role,
        binders.mayOverrideSettings()
            ? settings.stream().map(BinderSettings::uncertain).toList()
            : settings,
        List.of(),
        defaults,
        binders.isComplete(),
        view.application().profile(),
        Optional.empty());
  }

  /** The prefix stays certain: it is not in the map that a customizer gets. */
  private static Setting uncertain(Setting setting) {
    return new Setting(
        setting.key(),
        setting.value(),
        setting.site(),
        setting.spelling(),
        !setting.key().equals(TRANSACTIONAL_ID));
  }

  private static KeyNaming naming(BindingView view, String side, Map<String, String> dedicated) {
    return new KeyNaming(
        BootSettings.mainFile(view.application()),
        view.inBinder(BINDER + "." + side + "-properties."),
        dedicated);
  }
}
