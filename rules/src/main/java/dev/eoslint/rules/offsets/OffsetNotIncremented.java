package dev.eoslint.rules.offsets;

import dev.eoslint.analyzer.model.KafkaApplication;
import dev.eoslint.analyzer.model.PollingFault;
import dev.eoslint.analyzer.rule.Change;
import dev.eoslint.analyzer.rule.Confidence;
import dev.eoslint.analyzer.rule.FixIntent;
import dev.eoslint.analyzer.rule.Needs;
import dev.eoslint.analyzer.rule.Problem;
import dev.eoslint.analyzer.rule.Rule;
import dev.eoslint.analyzer.rule.RuleInfo;
import dev.eoslint.analyzer.rule.Severity;
import java.util.List;

/**
 * A rule that reports the offset of a record that is committed where the next one is needed.
 *
 * <p>Source: class documentation of {@code KafkaConsumer} (the committed offset is that of the next
 * record to read).
 */
@RuleInfo(
    name = "offset-not-incremented",
    title = "Committed offset is off by one",
    since = "0.1.0",
    severity = Severity.ERROR,
    confidence = Confidence.HIGH,
    fixable = true,
    tags = {"consumer", "offsets"})
@Needs
public final class OffsetNotIncremented implements Rule {

  @Override
  public List<Problem> judge(KafkaApplication application) {
    return application.protocol().pollingFaults(PollingFault.Kind.OFFSET_OF_LAST_RECORD).stream()
        .map(OffsetNotIncremented::problem)
        .toList();
  }

  private static Problem problem(PollingFault fault) {
    return Problem.at(
            fault.site(),
            "The offset of the last processed record is committed instead of the next offset.")
        .withWhy("That record is processed again after every restart or rebalance.")
        .withFix("Commit new OffsetAndMetadata(record.offset() + 1).")
        .withIntent(FixIntent.of("Add 1 to the offset", new Change.IncrementOffset(fault.site())))
        .withRelated(fault.other(), "commits it");
  }
}
