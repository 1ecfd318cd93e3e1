package dev.eoslint.reports;

import dev.eoslint.analyzer.rule.Confidence;
import dev.eoslint.analyzer.rule.RuleDescription;
import dev.eoslint.analyzer.rule.RuleInfo;
import dev.eoslint.analyzer.rule.Severity;

/** A rule whose findings can have any severity. */
@RuleInfo(
    name = "varying-rule",
    title = "Varying rule",
    since = "0.1.0",
    severity = Severity.WARNING,
    errorIf = "Kafka rejects it",
    infoIf = "nothing depends on it",
    confidence = Confidence.HIGH,
    tags = "producer")
final class VaryingRule {

  private VaryingRule() {}

  static RuleDescription description() {
    return RuleDescription.of(VaryingRule.class, "/dev/eoslint/reports/");
  }
}
