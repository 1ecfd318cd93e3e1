package dev.eoslint.analyzer.lint;

import dev.eoslint.analyzer.lint.suppression.Suppression;
import dev.eoslint.analyzer.rule.Confidence;
import dev.eoslint.analyzer.rule.Problem;
import dev.eoslint.analyzer.rule.RuleInfo;
import dev.eoslint.analyzer.rule.Severity;
import java.util.List;
import java.util.stream.Stream;

/** Finds suppressions of rules that do not exist. */
@RuleInfo(
    name = "unknown-rule-in-suppression",
    title = "Unknown rule in a suppression",
    since = "0.1.0",
    severity = Severity.WARNING,
    confidence = Confidence.HIGH,
    tags = {"suppressions"})
final class UnknownRuleInSuppression {

  private static final String WHY = "The suppression has no effect.";

  private UnknownRuleInSuppression() {}

  static List<Problem> in(Suppressions suppressions, RuleCatalogue catalogue) {
    return suppressions.all().stream().flatMap(each -> problems(each, catalogue)).toList();
  }

  private static Stream<Problem> problems(Suppression suppression, RuleCatalogue catalogue) {
    if (suppression.rules().isEmpty()) {
      return Stream.of(
          Problem.at(suppression.site(), "The suppression names no rule.")
              .withWhy(WHY)
              .withFix(
                  "Write it as eoslint:ignore[rule-name] followed by the reason, or remove it if nothing is reported here."));
    }
    return suppression.rules().stream()
        .filter(rule -> !catalogue.isRuleOrGroup(rule.name()))
        .map(rule ->
            Problem.at(rule.site(), catalogue.unknown(rule.name()))
                .withWhy(WHY)
                .withFix(
                    "Use the rule name that the finding shows in brackets, or remove it if nothing is reported here."));
  }
}
