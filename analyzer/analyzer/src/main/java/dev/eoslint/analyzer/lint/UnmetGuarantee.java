package dev.eoslint.analyzer.lint;

import dev.eoslint.analyzer.model.Grounds;
import dev.eoslint.analyzer.model.guarantee.Guarantee;
import dev.eoslint.analyzer.model.guarantee.PipelineVerdict;
import dev.eoslint.analyzer.model.guarantee.Promise;
import dev.eoslint.analyzer.rule.Confidence;
import dev.eoslint.analyzer.rule.Problem;
import dev.eoslint.analyzer.rule.RuleInfo;
import dev.eoslint.analyzer.rule.Severity;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** Finds pipelines whose verdict does not keep their promise. */
@RuleInfo(
    name = "unmet-guarantee",
    title = "Promised guarantee is not met",
    since = "0.1.0",
    severity = Severity.ERROR,
    warningIf = "the sources do not show whether the promise holds",
    confidence = Confidence.HIGH,
    tags = {"guarantees"})
final class UnmetGuarantee {

  private static final String UNREAD_LIBRARIES =
      " The jars of dependencies were not read: if one sets Kafka up, use --classpath or the Maven or Gradle plugin.";

  private UnmetGuarantee() {}

  /**
   * Returns the problems.
   *
   * @param lacksLibraries whether a run with a class path may judge the pipelines of a file
   *     otherwise
   */
  static List<Problem> in(Promises promises, Predicate<String> lacksLibraries) {
    return promises.promised().stream()
        .flatMap(pipeline ->
            pipeline.promises().stream()
                .filter(promise -> !pipeline.verdict().guarantee().satisfies(promise.guarantee()))
                .map(promise ->
                    problem(pipeline, promise, lacksLibraries)
                        .withRelated(promise.site(), "the promise")))
        .toList();
  }

  /**
   * Only a fact that contradicts the promise is an error. What is merely not shown is a warning.
   */
  private static Problem problem(
      PipelineVerdict pipeline, Promise promise, Predicate<String> lacksLibraries) {
    Grounds grounds = pipeline.verdict().grounds();
    List<Grounds.Weakness> breaking =
        grounds.weaknesses().stream()
            .filter(weakness -> contradicts(weakness, promise.guarantee()))
            .sorted(Comparator.comparing(Grounds.Weakness::harm))
            .toList();
    return breaking.isEmpty()
        ? unproven(pipeline, promise, grounds)
        : broken(pipeline, promise, breaking, lacksLibraries.test(pipeline.site().file()));
  }

  private static boolean contradicts(Grounds.Weakness weakness, Guarantee promised) {
    return promised.rulesOut(weakness.harm())
        && (weakness.harm() != Grounds.Harm.REPETITION || promised != Guarantee.EFFECTIVELY_ONCE);
  }

  private static Problem broken(
      PipelineVerdict pipeline,
      Promise promise,
      List<Grounds.Weakness> breaking,
      boolean lacksLibraries) {
    Guarantee verdict = pipeline.verdict().guarantee();
    String found =
        switch (verdict) {
          case UNKNOWN, NONE ->
              breaking.get(0).harm() == Grounds.Harm.LOSS
                  ? "can lose a record"
                  : "can process a record twice";
          default -> "is " + verdict.label();
        };
    Problem problem =
        Problem.at(
                pipeline.site(),
                "'%s' promises %s but %s."
                    .formatted(pipeline.name(), promise.guarantee().label(), found))
            .withWhy(breaking.get(0).text() + (lacksLibraries ? UNREAD_LIBRARIES : ""))
            .withCounterexample(breaking.get(0).counterexample())
            .withFix(
                verdict == Guarantee.UNKNOWN || verdict == Guarantee.NONE
                    ? "Remove the cause. The command 'eoslint map' shows the verdict of each output and effect."
                    : "Remove the cause, or promise %s.".formatted(verdict.label()));
    for (Grounds.Weakness weakness : breaking) {
      problem = problem.withRelated(weakness.site(), label(weakness.text()));
    }
    return problem;
  }

  private static Problem unproven(PipelineVerdict pipeline, Promise promise, Grounds grounds) {
    Optional<Grounds.Gap> first = grounds.gaps().stream().findFirst();
    Problem problem =
        Problem.at(
                pipeline.site(),
                "'%s' promises %s, which the sources do not show."
                    .formatted(pipeline.name(), promise.guarantee().label()))
            .withSeverity(Severity.WARNING)
            .withWhy(
                first
                    .map(Grounds.Gap::reason)
                    .orElse(
                        "A record can be processed again, and nothing in the sources makes that harmless."))
            .withFix(
                first
                    .map(Grounds.Gap::remedy)
                    .orElse("Promise %s.".formatted(Guarantee.AT_LEAST_ONCE.label())));
    for (Grounds.Gap gap : grounds.gaps()) {
      problem = problem.withRelated(gap.site(), label(gap.reason()));
    }
    return problem;
  }

  private static String label(String sentence) {
    return sentence.replaceFirst("\\.$", "");
  }
}
