package dev.eoslint.analyzer.check;

import dev.eoslint.analyzer.baseline.CurrentFindings;
import dev.eoslint.analyzer.baseline.Extent;
import dev.eoslint.analyzer.baseline.FindingKey;
import dev.eoslint.analyzer.baseline.FindingKeys;
import dev.eoslint.analyzer.lint.LintResult;
import dev.eoslint.analyzer.lint.Mistakes;
import dev.eoslint.analyzer.lint.SuppressedFinding;
import dev.eoslint.analyzer.rule.Finding;
import java.util.List;
import java.util.Map;

/** Computes the keys of the findings of a run. */
final class RunKeys {
  private RunKeys() {}

  static CurrentFindings of(LintResult result) {
    List<Finding> suppressed =
        result.suppressed().stream().map(SuppressedFinding::finding).toList();
    return new CurrentFindings(
        keysOf(result.unfolded(), result),
        List.copyOf(keysOf(suppressed, result).values()),
        result.sources());
  }

  static Map<Finding, FindingKey> keysOf(List<Finding> findings, LintResult result) {
    Mistakes mistakes = result.mistakes();
    return FindingKeys.of(
        findings,
        result.sources(),
        each ->
            new Extent(
                mistakes.defaultSeverityOf(each),
                mistakes.strictSeverityOf(each),
                mistakes.kindOf(each),
                mistakes.safeCallsBeside(each),
                List.of()));
  }
}
