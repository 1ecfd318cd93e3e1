package dev.eoslint.analyzer.lint;

import dev.eoslint.analyzer.lint.suppression.Suppression;
import dev.eoslint.analyzer.rule.Confidence;
import dev.eoslint.analyzer.rule.Problem;
import dev.eoslint.analyzer.rule.RuleInfo;
import dev.eoslint.analyzer.rule.Severity;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Finds suppression comments that do not say why. */
@RuleInfo(
    name = "suppression-without-reason",
    title = "Suppression without a reason",
    since = "0.1.0",
    severity = Severity.WARNING,
    confidence = Confidence.HIGH,
    tags = {"suppressions"})
final class SuppressionWithoutReason {

  /** A bare reminder, or the words that the editor inserts or that {@code explain} shows. */
  private static final Pattern PLACEHOLDER =
      Pattern.compile(
          "(?iU)\\W*+(?:(?:TODO|FIXME|TBD|XXX)\\W*+)?(?:(?:say why this is safe|why it is right here)\\W*+)?");

  private SuppressionWithoutReason() {}

  static List<Problem> in(Suppressions suppressions) {
    return suppressions.all().stream()
        .filter(suppression -> !suppression.rules().isEmpty())
        .filter(SuppressionWithoutReason::lacksReason)
        .map(SuppressionWithoutReason::problem)
        .toList();
  }

  static boolean lacksReason(Suppression suppression) {
    return suppression.form() == Suppression.Form.COMMENT
        && PLACEHOLDER.matcher(suppression.ownWords()).matches();
  }

  private static Problem problem(Suppression suppression) {
    String rules =
        suppression.rules().stream()
            .map(rule -> "'" + rule.name() + "'")
            .collect(Collectors.joining(", "));
    return Problem.at(suppression.site(), "The suppression of %s gives no reason.".formatted(rules))
        .withWhy("Later readers cannot tell whether it still applies.")
        .withFix(
            suppression.reason().isEmpty()
                ? "Add the reason after the closing bracket."
                : "Replace the placeholder after the closing bracket with the reason.");
  }
}
