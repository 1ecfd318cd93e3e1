package dev.eoslint.rules.offsets;

import dev.eoslint.analyzer.model.DeliveryHazard.ContainerDefault;
import dev.eoslint.analyzer.model.KafkaApplication;
import dev.eoslint.analyzer.rule.Confidence;
import dev.eoslint.analyzer.rule.Needs;
import dev.eoslint.analyzer.rule.Problem;
import dev.eoslint.analyzer.rule.Rule;
import dev.eoslint.analyzer.rule.RuleInfo;
import dev.eoslint.analyzer.rule.Severity;
import dev.eoslint.rules.hazard.ContainerDefaults;
import java.util.List;

/**
 * A rule that reports transactional containers that move past a dead-lettered record without
 * committing its offset.
 *
 * <p>Source: {@code DefaultAfterRollbackProcessor.process} of Spring for Apache Kafka.
 */
@RuleInfo(
    name = "recovered-record-not-committed",
    title = "Offset of a dead-lettered record is not committed",
    since = "0.1.0",
    severity = Severity.INFO,
    confidence = Confidence.HIGH,
    tags = {"consumer", "offsets", "failures"})
@Needs
public final class RecoveredRecordNotCommitted implements Rule {

  @Override
  public List<Problem> judge(KafkaApplication application) {
    return ContainerDefaults.of(ContainerDefault.Behavior.LEAVES_RECOVERED_OFFSET, application);
  }
}
