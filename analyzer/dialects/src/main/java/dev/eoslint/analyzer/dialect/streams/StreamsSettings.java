package dev.eoslint.analyzer.dialect.streams;

import dev.eoslint.analyzer.facts.ClientFact;
import dev.eoslint.analyzer.facts.FlowFact;
import dev.eoslint.analyzer.kafka.KafkaVersion;
import dev.eoslint.analyzer.model.Claim;
import dev.eoslint.analyzer.model.ClientConfig;
import dev.eoslint.analyzer.model.Grounds;
import dev.eoslint.analyzer.model.Grounds.Doubt;
import dev.eoslint.analyzer.model.Grounds.Harm;
import dev.eoslint.analyzer.model.Setting;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.model.StreamsHandler;
import dev.eoslint.analyzer.model.gap.SecondaryGaps;
import dev.eoslint.analyzer.source.Numerals;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The settings beside {@code processing.guarantee} that bear on the verdict of a topology. */
final class StreamsSettings {

  /** Kafka Streams applies these prefixes after it has forced {@code read_committed}. */
  private static final List<String> LATE_PREFIXES =
      List.of("main.consumer.", "restore.consumer.", "global.consumer.");

  private StreamsSettings() {}

  private static Stream<Setting> settings(List<ClientConfig> configs, Predicate<String> key) {
    return configs.stream()
        .flatMap(config ->
            config.settings().stream()
                .map(Setting::key)
                .filter(key)
                .distinct()
                .flatMap(each -> config.lastSetting(each).stream()))
        .distinct();
  }

  static void stateInput(FlowFact flow, List<ClientConfig> configs, Site guarantee) {
    flow.state(Claim.Input.COMMITTED, guarantee, "Kafka Streams reads with read_committed.");
    settings(
            configs,
            key ->
                LATE_PREFIXES.stream().anyMatch(prefix -> key.equals(prefix + "isolation.level")))
        .filter(setting -> !setting.value().text().equals(Optional.of("read_committed")))
        .forEach(setting -> {
          if (setting.value().text().isPresent() && !setting.conditional()) {
            flow.state(
                Claim.Input.UNCOMMITTED,
                setting.site(),
                "%s lets the application read aborted records.".formatted(setting.key()));
          } else {
            flow.note(
                Grounds.open(
                    Doubt.DUPLICATE,
                    setting.site(),
                    "%s may override read_committed.".formatted(setting.key()),
                    "Remove it."));
          }
        });
    settings(configs, "main.consumer.bootstrap.servers"::equals)
        .forEach(setting ->
            flow.note(
                Grounds.open(
                        Doubt.DUPLICATE,
                        setting.site(),
                        "The input may be on another cluster, which a transaction cannot span.",
                        "Remove %s.".formatted(setting.key()))
                    .reportedBy("pipeline-spans-clusters")));
  }

  /** Returns gaps for the settings with which an exactly-once application does not start. */
  static Grounds rejected(List<ClientConfig> configs, Optional<KafkaVersion> version) {
    return Grounds.all(
        settings(configs, key -> true)
            .filter(setting ->
                setting
                    .value()
                    .text()
                    .filter(text ->
                        isRejected(
                            setting.key().replaceFirst("^producer\\.", ""), text.strip(), version))
                    .isPresent())
            .map(setting ->
                SecondaryGaps.ofFinding(
                    Doubt.LOSS_AND_DUPLICATE,
                    setting.site(),
                    "Kafka Streams does not start with this value of %s."
                        .formatted(setting.key()))));
  }

  private static boolean isRejected(String key, String value, Optional<KafkaVersion> version) {
    return switch (key) {
      case "acks" -> value.equals("0") || value.equals("1");
      case "retries" -> value.equals("0");
      case "max.in.flight.requests.per.connection" -> Numerals.exceeds(value, 5);
      case "processing.guarantee" ->
          !value.startsWith("exactly_once")
              || version
                  .filter(known ->
                      value.equals("exactly_once_v2") ? known.major() < 3 : known.major() >= 4)
                  .isPresent();
      default -> false;
    };
  }

  static Grounds acknowledgments(List<ClientConfig> configs) {
    return Grounds.all(
        settings(configs, key -> key.equals("acks") || key.equals("producer.acks"))
            .filter(
                setting -> setting.value().text().filter(Set.of("0", "1")::contains).isPresent())
            .map(setting ->
                Grounds.broken(
                    Harm.LOSS,
                    setting.site(),
                    "With acks=%s, a broker failure loses output."
                        .formatted(setting.value().display()))));
  }

  /** Without exactly-once, Kafka Streams leaves acks at the default of its client (KIP-679). */
  static Grounds oldDefault(ClientFact runner, KafkaVersion version) {
    return Grounds.all(
        runner.configs().stream()
            .filter(config ->
                version.major() < 3
                    && Stream.of("acks", "enable.idempotence")
                        .noneMatch(
                            key -> config.mentions(key) || config.mentions("producer." + key)))
            .map(config ->
                config.complete()
                    ? Grounds.broken(
                        Harm.LOSS,
                        config.siteOfMissing(runner.creation()),
                        "With acks=1, the default before Kafka 3.0, a broker failure loses output.")
                    : Grounds.assumed(
                        runner.creation(),
                        "Settings from outside the sources set acks=all. Before Kafka 3.0 the default is 1, with which a broker failure loses output.")));
  }

  static void stateFailures(FlowFact flow, List<StreamsHandler> handlers, Site guarantee) {
    flow.state(
        Claim.Failure.REDELIVERED,
        guarantee,
        "A failure that no handler ends stops the task, which restarts at the committed offsets.");
    for (StreamsHandler handler : handlers) {
      Site site = handler.setting().site();
      switch (handler.outcome()) {
        case STOPS -> {}
        case SETS_ASIDE ->
            flow.state(
                Claim.Failure.SET_ASIDE,
                site,
                "%s sends failed records to the dead-letter topic.".formatted(handler.name()));
        case DROPS ->
            flow.state(
                Claim.Failure.SKIPPED,
                site,
                "%s drops records that fail.".formatted(handler.name()));
        case UNKNOWN ->
            flow.leavesLossOpen(
                site,
                "It is not known whether the handler in %s drops records."
                    .formatted(handler.setting().key()),
                "Use a handler of Kafka Streams, with a dead-letter topic if it continues.");
      }
    }
  }
}
