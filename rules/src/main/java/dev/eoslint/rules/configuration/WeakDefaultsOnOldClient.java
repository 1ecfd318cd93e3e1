package dev.eoslint.rules.configuration;

import dev.eoslint.analyzer.kafka.KafkaVersion;
import dev.eoslint.analyzer.model.DeliveryDependency;
import dev.eoslint.analyzer.model.EvidenceClass;
import dev.eoslint.analyzer.model.KafkaApplication;
import dev.eoslint.analyzer.rule.Confidence;
import dev.eoslint.analyzer.rule.Needs;
import dev.eoslint.analyzer.rule.Problem;
import dev.eoslint.analyzer.rule.Rule;
import dev.eoslint.analyzer.rule.RuleInfo;
import dev.eoslint.analyzer.rule.Severity;
import dev.eoslint.rules.setting.ConfiguredClient;
import dev.eoslint.rules.setting.Keys;
import dev.eoslint.rules.setting.ProcessingGuarantee;
import dev.eoslint.rules.setting.StreamsClient;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A rule that reports producers that leave their durability to the defaults of clients that had
 * weak ones.
 *
 * <p>Source: KIP-679 and {@code ProducerConfig} of 2.8 and 3.0; KAFKA-13598 for 3.0.0 and 3.1.0.
 */
@RuleInfo(
    name = "weak-defaults-on-old-client",
    title = "Old client has unsafe producer defaults",
    since = "0.1.0",
    severity = Severity.WARNING,
    infoIf = "nothing depends on the delivery",
    evidence = EvidenceClass.OLD_CLIENT,
    confidence = Confidence.MEDIUM,
    kafkaVersions = "up to 2.8, 3.0.0, 3.1.0",
    tags = {"producer", "durability", "configuration"})
@Needs
public final class WeakDefaultsOnOldClient implements Rule {

  private static final KafkaVersion STRONG_ACKS = KafkaVersion.of(3, 0);

  @Override
  public List<Problem> judge(KafkaApplication application) {
    return Stream.concat(
            ConfiguredClient.producers(application).stream(),
            // At-least-once processing repeats records anyway, so only its acks matter.
            StreamsClient.producers(ProcessingGuarantee.AT_LEAST_ONCE, application).stream()
                .filter(producer -> !producer.version().isMinorOrLater(STRONG_ACKS)))
        .filter(ConfiguredClient::knowsVersion)
        .filter(producer -> !Weakness.isIdempotentByDefault(producer.version()))
        .filter(producer -> producer.lacks(Keys.IDEMPOTENCE))
        .filter(producer -> producer.lacks(Keys.ACKS))
        .filter(producer -> !producer.mayBeTransactional())
        .filter(producer -> !Importance.isLittle(producer))
        .sorted(Comparator.comparing(producer -> dependency(producer).isEmpty()))
        // The producers of a module share one cause, its client version.
        .map(producer -> weighed(producer).withCause(producer.client().module()))
        .toList();
  }

  private static Problem weighed(ConfiguredClient producer) {
    Problem problem = problem(producer);
    return dependency(producer)
        .map(step -> problem.withRelated(step.site(), step.kind().clause()))
        .orElseGet(() -> writesTopology(producer) ? problem : problem.withSeverity(Severity.INFO))
        .withRelated(producer.creation(), "a producer with these defaults");
  }

  private static Problem problem(ConfiguredClient producer) {
    boolean weakAcks = !producer.version().isMinorOrLater(STRONG_ACKS);
    return Problem.at(
            producer.config().siteOfMissing(producer.creation()),
            "The producer uses the defaults of kafka-clients %s: %sno idempotence."
                .formatted(producer.version(), weakAcks ? "acks=1 and " : ""))
        .withWhy(
            (weakAcks ? "A leader failure can lose acknowledged records. " : "")
                + "Retries can write records twice.")
        .withFix(fix(producer))
        .withEvidence(EvidenceClass.OLD_CLIENT);
  }

  private static String fix(ConfiguredClient producer) {
    boolean conflicts =
        Weakness.inFlight(producer).isPresent() || Weakness.noRetries(producer).isPresent();
    return conflicts
        ? producer.set(Keys.ACKS, "all").text()
        : producer.set(Keys.IDEMPOTENCE, true).text(", which implies acks=all.");
  }

  private static Optional<DeliveryDependency> dependency(ConfiguredClient producer) {
    return producer.application().sending().dependencies().stream()
        .filter(step -> isOf(producer, step) && !Importance.isOfFigures(step.send()))
        .findFirst();
  }

  /** Kafka Streams commits its input once the output is acknowledged. */
  private static boolean writesTopology(ConfiguredClient producer) {
    return producer.isOfStreams()
        && producer.application().streams().outputs().stream()
            .anyMatch(output -> producer.client().module().contains(output.site().file()));
  }

  /** An injected producer is the one that the framework makes for the module. */
  private static boolean isOf(ConfiguredClient producer, DeliveryDependency step) {
    return step.producer()
        .map(producer.creation()::equals)
        .orElseGet(() ->
            producer.client().framework().managesClients()
                && producer.client().module().contains(step.send().file()));
  }
}
