package dev.eoslint.analyzer.verdict;

import dev.eoslint.analyzer.model.Certainty;
import dev.eoslint.analyzer.model.ClientConfig;
import dev.eoslint.analyzer.model.Consumer;
import dev.eoslint.analyzer.model.DeployedSetting;
import dev.eoslint.analyzer.model.Flow;
import dev.eoslint.analyzer.model.MainSetting;
import dev.eoslint.analyzer.model.Producer;
import dev.eoslint.analyzer.model.Provenance;
import dev.eoslint.analyzer.model.Provenance.Sharing;
import dev.eoslint.analyzer.model.SettingResolver;
import dev.eoslint.analyzer.model.TransactionalIdentity;
import dev.eoslint.analyzer.model.Value;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * A flow in one environment of its application.
 *
 * @param environment empty if it has no name
 */
record DeployedFlow(Flow flow, String environment, Surroundings surroundings) {
  private static final Set<String> VALID =
      Set.of("true", "false", "read_committed", "read_uncommitted");

  Stream<DeployedSetting> settings(UnaryOperator<String> mask) {
    Stream<DeployedSetting> ofConsumer =
        flow.consumer().stream()
            .flatMap(consumer ->
                Stream.of(MainSetting.AUTO_COMMIT, MainSetting.ISOLATION_LEVEL)
                    .flatMap(setting -> ofConsumer(consumer, setting, mask)));
    Stream<DeployedSetting> ids =
        flow.outputs().stream()
            .flatMap(output -> output.producer().stream())
            .flatMap(producer ->
                producer.identities().stream().map(identity -> ofId(producer, identity, mask)));
    return Stream.concat(ofConsumer, ids);
  }

  /** A profile that leaves the key as the base has it gets no row. */
  private Stream<DeployedSetting> ofConsumer(
      Consumer consumer, MainSetting setting, UnaryOperator<String> mask) {
    Set<List<Object>> seen = new HashSet<>();
    return new SettingResolver(surroundings.application())
        .candidates(consumer, setting.key()).stream()
            .filter(each -> seen.add(List.of(each.site(), each.value())))
            .map(each ->
                new DeployedSetting(
                    environment,
                    setting,
                    each.config().profile(),
                    each.value().map(text -> shown(text, mask)),
                    Optional.empty(),
                    each.certainty(),
                    each.setting()
                        .flatMap(set -> set.value().innermostOrigin())
                        .orElse(each.site()),
                    each.setting().isEmpty()));
  }

  private DeployedSetting ofId(
      Producer producer, TransactionalIdentity identity, UnaryOperator<String> mask) {
    Value id = identity.value();
    Sharing sharing = Provenance.sharingOf(identity, producer.module(), surroundings.application());
    Certainty ifKnown = id.variables().isEmpty() ? Certainty.PROVEN : Certainty.ASSUMED;
    Optional<String> profile =
        producer.configs().stream()
            .filter(config ->
                config.settings().stream().anyMatch(each -> each.site().equals(identity.site())))
            .findFirst()
            .flatMap(ClientConfig::profile);
    return new DeployedSetting(
        environment,
        MainSetting.TRANSACTIONAL_ID,
        profile,
        id.textByDefault().filter(text -> sharing == Sharing.SAME && mask.apply(text).equals(text)),
        Optional.of(sharing),
        sharing == Sharing.UNKNOWN ? Certainty.UNKNOWN : ifKnown,
        id.innermostOrigin().orElse(identity.site()),
        false);
  }

  /** Kafka's own words are no credentials, even if a Secret holds them. */
  private static String shown(String text, UnaryOperator<String> mask) {
    String word = text.toLowerCase(Locale.ROOT);
    return VALID.contains(word) ? word : mask.apply(text);
  }
}
