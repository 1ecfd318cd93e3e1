package dev.eoslint.rules.configuration;

import dev.eoslint.analyzer.model.EvidenceClass;
import dev.eoslint.analyzer.model.KafkaApplication;
import dev.eoslint.analyzer.rule.Confidence;
import dev.eoslint.analyzer.rule.Mitigation;
import dev.eoslint.analyzer.rule.Needs;
import dev.eoslint.analyzer.rule.Problem;
import dev.eoslint.analyzer.rule.Rule;
import dev.eoslint.analyzer.rule.RuleInfo;
import dev.eoslint.analyzer.rule.Severity;
import dev.eoslint.rules.setting.ConfiguredClient;
import dev.eoslint.rules.setting.Keys;
import dev.eoslint.rules.setting.SettingFix;
import dev.eoslint.rules.setting.Stated;
import java.util.List;

/**
 * A rule that reports producers whose idempotence is turned off, openly or by {@code retries=0}.
 *
 * <p>Source: KIP-679, {@code ProducerConfig.postProcessAndValidateIdempotenceConfigs}.
 */
@RuleInfo(
    name = "idempotence-lost",
    title = "Idempotence is disabled",
    since = "0.1.0",
    severity = Severity.WARNING,
    infoIf =
        "no pipeline of the producer asks for more, or the value is only a placeholder's default",
    evidence = EvidenceClass.RISK,
    confidence = Confidence.MEDIUM,
    fixable = true,
    tags = {"producer", "idempotence", "configuration"})
@Needs
public final class IdempotenceLost implements Rule {

  private static final long ONE_IN_FLIGHT = 1;

  @Override
  public List<Problem> judge(KafkaApplication application) {
    return Weakness.of(Weakness.Kind.IDEMPOTENCE_LOST, application).stream()
        .map(IdempotenceLost::problem)
        .toList();
  }

  private static Problem problem(Weakness weakness) {
    ConfiguredClient producer = weakness.producer();
    Stated culprit = weakness.culprit();
    Problem problem =
        culprit.setting().key().equals(Keys.RETRIES)
            ? producer
                .problem(
                    culprit,
                    Severity.WARNING,
                    producer.phrase(culprit) + ", which also disables idempotence.")
                .withWhy("A transient error, such as a leader change, fails the send for good.")
            : disabled(producer, culprit);
    // Idempotence with too many requests in flight would keep the producer from starting.
    String first =
        Weakness.inFlight(producer)
            .map(limit ->
                SettingFix.change(limit.setting(), Weakness.MOST_IN_FLIGHT).text(" first. "))
            .orElse("");
    return problem
        .withFix(first + weakness.fix())
        .withIntent(weakness.intent())
        .withMitigation(Mitigation.DELIBERATE);
  }

  private static Problem disabled(ConfiguredClient producer, Stated culprit) {
    boolean ordered =
        producer
            .stated(Keys.IN_FLIGHT)
            .filter(each -> each.number().orElse(0) == ONE_IN_FLIGHT)
            .isPresent();
    return producer
        .problem(culprit, Severity.WARNING, producer.phrase(culprit) + ".")
        .withWhy(
            "A retry after a lost acknowledgment writes the record twice"
                + (ordered ? "." : " and can reorder records."));
  }
}
