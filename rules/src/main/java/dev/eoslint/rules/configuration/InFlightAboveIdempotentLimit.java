package dev.eoslint.rules.configuration;

import dev.eoslint.analyzer.kafka.KafkaVersion;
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
import dev.eoslint.rules.setting.Stated;
import java.util.List;

/**
 * A rule that reports more than five requests in flight on an idempotent producer.
 *
 * <p>Source: {@code ProducerConfig.postProcessAndValidateIdempotenceConfigs}: an error beside an
 * explicit idempotence or a transactional id; otherwise a warning in the log up to 3.9 and an error
 * since 4.0.
 */
@RuleInfo(
    name = "in-flight-above-idempotent-limit",
    title = "Too many in-flight requests for idempotence",
    since = "0.1.0",
    severity = Severity.ERROR,
    warningIf =
        "clients 3.x or of an unknown version may only turn idempotence off, or the value is only a placeholder's default",
    infoIf = "both reasons for a warning hold",
    evidence = EvidenceClass.RISK,
    confidence = Confidence.HIGH,
    kafkaVersions = "3.0.1 and later; all with explicit idempotence or a transactional id",
    fixable = true,
    tags = {"producer", "idempotence", "configuration"})
@Needs
public final class InFlightAboveIdempotentLimit implements Rule {

  @Override
  public List<Problem> judge(KafkaApplication application) {
    return Weakness.of(Weakness.Kind.IN_FLIGHT, application).stream()
        .map(InFlightAboveIdempotentLimit::problem)
        .toList();
  }

  private static Problem problem(Weakness weakness) {
    ConfiguredClient producer = weakness.producer();
    Stated culprit = weakness.culprit();
    boolean rejected =
        producer.isTransactional()
            || producer.config().mentions(Keys.IDEMPOTENCE)
            || (producer.knowsVersion()
                && producer.version().isMinorOrLater(KafkaVersion.of(4, 0)));
    return producer.withIdentity(
        producer
            .problem(
                culprit,
                rejected ? Severity.ERROR : Severity.WARNING,
                producer.phrase(culprit) + ", but idempotence allows at most 5.")
            .withWhy(
                rejected
                    ? "Creating the producer fails with a ConfigException."
                    : "Clients 3.x disable idempotence, so retries can duplicate and reorder"
                        + " records. Since 4.0, creating the producer fails.")
            .withFix(weakness.fix())
            .withIntent(weakness.intent()));
  }
}
