package dev.eoslint.analyzer.lint;

import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.rule.Confidence;
import dev.eoslint.analyzer.rule.Problem;
import dev.eoslint.analyzer.rule.RuleInfo;
import dev.eoslint.analyzer.rule.Severity;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Finds promises that nothing is held to. */
@RuleInfo(
    name = "unmatched-guarantee",
    title = "Promise matches no pipeline",
    since = "0.1.0",
    severity = Severity.WARNING,
    confidence = Confidence.HIGH,
    tags = {"guarantees"})
final class UnmatchedGuarantee {

  private static final String WHY =
      "Nothing is checked, so the build passes whatever the code guarantees.";
  private static final int LONGEST_QUOTE = 60;

  private UnmatchedGuarantee() {}

  /**
   * Returns the problems.
   *
   * @param covered whether the run knows every pipeline that the setting at a site can mean
   */
  static List<Problem> in(Promises promises, Predicate<Site> covered) {
    return Stream.concat(
            promises.idleComments().stream().map(UnmatchedGuarantee::problem),
            promises.idleSettings().stream()
                .filter(setting -> covered.test(setting.promise().site()))
                .map(setting -> problem(setting, promises)))
        .map(problem -> problem.withWhy(WHY))
        .toList();
  }

  private static Problem problem(PromiseComment comment) {
    if (comment.guarantee().isPresent()) {
      return Problem.at(
              comment.site(),
              "This eoslint:guarantee comment is not on a listener, poll loop, topology or producer.")
          .withFix("Move it to one of the pipelines that 'eoslint map' lists.");
    }
    String word = comment.word().orElse("");
    String message =
        word.isEmpty()
            ? "The promise names no guarantee."
            : "'%s' is not a guarantee that can be promised.%s"
                .formatted(
                    shortened(word), NearestName.question(shortened(word), Promises.words()));
    return Problem.at(comment.site(), message)
        .withFix(
            "Write eoslint:guarantee[NAME] with one of %s."
                .formatted(String.join(", ", Promises.words())));
  }

  private static String shortened(String word) {
    return word.length() > LONGEST_QUOTE ? word.substring(0, LONGEST_QUOTE) + "..." : word;
  }

  private static Problem problem(GuaranteeSetting setting, Promises promises) {
    List<String> names =
        promises.pipelines().stream()
            .flatMap(pipeline -> Promises.names(pipeline).stream())
            .toList();
    return Problem.at(
            setting.promise().site(),
            "'%s' matches no pipeline.%s"
                .formatted(
                    shortened(setting.pipelines()),
                    NearestName.question(setting.pipelines(), names)))
        .withFix("Use an id or name that 'eoslint map' lists, or remove the entry.");
  }
}
