package dev.eoslint.rules.connect;

import dev.eoslint.analyzer.model.DeliveryHazard;
import dev.eoslint.analyzer.model.KafkaApplication;
import dev.eoslint.analyzer.rule.Confidence;
import dev.eoslint.analyzer.rule.Needs;
import dev.eoslint.analyzer.rule.Problem;
import dev.eoslint.analyzer.rule.Rule;
import dev.eoslint.analyzer.rule.RuleInfo;
import dev.eoslint.analyzer.rule.Severity;
import dev.eoslint.rules.hazard.HazardText;
import java.util.List;

/**
 * A rule that reports settings that ask Kafka Connect for exactly-once and do not get it.
 *
 * <p>Source: KIP-618.
 */
@RuleInfo(
    name = "connector-exactly-once-not-enabled",
    title = "Connector asks for exactly-once but does not get it",
    since = "0.1.0",
    severity = Severity.WARNING,
    errorIf = "Kafka Connect rejects the configuration",
    confidence = Confidence.HIGH,
    tags = {"connect", "transactions", "configuration"})
@Needs
public final class ConnectorExactlyOnceNotEnabled implements Rule {

  private static final HazardText TEXT =
      new HazardText(
          "This setting does not turn exactly-once on.",
          "The connector is rejected, or runs at least once.",
          "Enable exactly-once support on all workers.");

  @Override
  public List<Problem> judge(KafkaApplication application) {
    return application
        .hazards(DeliveryHazard.ExactlyOnceUnavailable.class)
        .map(ConnectorExactlyOnceNotEnabled::problem)
        .toList();
  }

  private static Problem problem(DeliveryHazard.ExactlyOnceUnavailable hazard) {
    Problem problem =
        TEXT.at(hazard).withSeverity(hazard.rejected() ? Severity.ERROR : Severity.WARNING);
    return hazard.worker().map(worker -> problem.withRelated(worker, "the worker")).orElse(problem);
  }
}
