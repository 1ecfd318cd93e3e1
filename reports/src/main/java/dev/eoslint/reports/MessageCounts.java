package dev.eoslint.reports;

import dev.eoslint.analyzer.lint.LintResult;
import dev.eoslint.analyzer.rule.Finding;
import dev.eoslint.analyzer.rule.Severity;
import java.util.List;
import java.util.stream.Stream;

/**
 * Counts the messages that a report prints, so that its summary agrees with what is above it.
 *
 * @param messages the findings of each message
 */
record MessageCounts(List<FindingGroup> messages) {

  /** Returns the counts of a report with one message for each cause. */
  static MessageCounts byCause(LintResult result) {
    return of(result.findings(), result);
  }

  static MessageCounts of(List<Finding> findings, LintResult result) {
    return new MessageCounts(FindingGroup.of(findings, new Sources(result)));
  }

  /** Returns the counts of a report with one line or message for each finding. */
  static MessageCounts byFinding(LintResult result) {
    return new MessageCounts(
        result.findings().stream().map(finding -> new FindingGroup(List.of(finding))).toList());
  }

  int count(Severity severity) {
    return (int) messages.stream().filter(message -> message.severity() == severity).count();
  }

  /** Returns {@code 2 errors} and {@code 1 warning}, for each severity that has any. */
  List<String> phrases() {
    return Stream.of(Severity.ERROR, Severity.WARNING, Severity.INFO)
        .filter(severity -> count(severity) > 0)
        .map(severity -> Wording.counted(count(severity), severity.word()))
        .toList();
  }
}
