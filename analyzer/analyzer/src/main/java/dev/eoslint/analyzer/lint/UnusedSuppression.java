package dev.eoslint.analyzer.lint;

import dev.eoslint.analyzer.lint.suppression.RuleName;
import dev.eoslint.analyzer.rule.Confidence;
import dev.eoslint.analyzer.rule.Problem;
import dev.eoslint.analyzer.rule.RuleInfo;
import dev.eoslint.analyzer.rule.Severity;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

/** Finds suppressions that silence nothing. */
@RuleInfo(
    name = "unused-suppression",
    title = "Unused suppression",
    since = "0.1.0",
    severity = Severity.WARNING,
    infoIf = "other code, other settings or an upgrade may have removed the finding",
    confidence = Confidence.HIGH,
    tags = {"suppressions"})
final class UnusedSuppression {

  private UnusedSuppression() {}

  /**
   * Returns the problems.
   *
   * @param judged the names of the rules that ran to their end; of others nothing is known
   * @param partial those of them that may have an info in code that was not searched
   * @param lacksLibraries whether a run with a class path may need the suppressions of a file
   */
  static List<Problem> in(
      Suppressions suppressions,
      Set<String> judged,
      Set<String> partial,
      Predicate<String> lacksLibraries,
      StaleSuppressions stale) {
    return suppressions.all().stream()
        .flatMap(suppression ->
            suppression.rules().stream()
                .filter(rule -> judged.containsAll(rule.rules()) && !suppressions.isUsed(rule))
                .filter(rule -> !lacksLibraries.test(rule.site().file()))
                .filter(rule ->
                    Collections.disjoint(partial, rule.rules())
                        || stale.isCertain(rule, suppression.scope()))
                .map(rule ->
                    problem(rule)
                        .withSeverity(
                            stale.isCertain(rule, suppression.scope())
                                ? Severity.WARNING
                                : Severity.INFO)))
        .toList();
  }

  private static Problem problem(RuleName rule) {
    return Problem.at(
            rule.site(), "The suppression of '%s' matches no finding.".formatted(rule.name()))
        .withWhy("It would hide a future finding here.")
        .withFix("Remove it, or move it to the line that is reported.");
  }
}
