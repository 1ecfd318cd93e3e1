package dev.eoslint.analyzer.lint;

import dev.eoslint.analyzer.model.TargetChoice;
import dev.eoslint.analyzer.rule.Circumstance;
import dev.eoslint.analyzer.rule.Problem;
import dev.eoslint.analyzer.rule.Rule;
import dev.eoslint.analyzer.rule.RuleInfo;
import dev.eoslint.analyzer.rule.Severity;
import java.util.List;
import java.util.Optional;

/**
 * Lowers a problem to an info if its path has a call whose target is a guess, unless every target
 * of that call has a problem of the rule. A place keeps its most severe problem, so one path
 * without a guess is enough to fail.
 */
final class GuessGate {

  private GuessGate() {}

  static List<Problem> admit(List<Problem> problems, Rule rule) {
    if (problems.stream().allMatch(problem -> problem.choices().isEmpty())) {
      return problems;
    }
    List<TargetChoice.Guess> settled =
        settled(problems.stream().filter(problem -> fails(problem, rule)).toList());
    return problems.stream().map(problem -> admit(problem, settled)).toList();
  }

  private static boolean fails(Problem problem, Rule rule) {
    return problem
        .severity()
        .or(() ->
            Optional.ofNullable(rule.getClass().getAnnotation(RuleInfo.class))
                .map(RuleInfo::severity))
        .filter(severity -> severity == Severity.INFO)
        .isEmpty();
  }

  /** Returns the guesses of those failing problems that hold whichever target runs. */
  private static List<TargetChoice.Guess> settled(List<Problem> failing) {
    List<TargetChoice.Guess> guesses =
        failing.stream()
            .flatMap(problem -> TargetChoice.guessesAmong(problem.choices()).stream())
            .distinct()
            .toList();
    List<Problem> left = failing.stream().filter(each -> doubtOf(each, guesses).isEmpty()).toList();
    return left.size() == failing.size() ? guesses : settled(left);
  }

  /** Returns the first guess of a problem whose other targets {@code others} do not all take. */
  private static Optional<TargetChoice.Guess> doubtOf(
      Problem problem, List<TargetChoice.Guess> others) {
    return TargetChoice.guessesAmong(problem.choices()).stream()
        .filter(guess -> !guess.with(others).isTakenByAll())
        .findFirst();
  }

  private static Problem admit(Problem problem, List<TargetChoice.Guess> settled) {
    Optional<TargetChoice.Guess> doubt = doubtOf(problem, settled);
    if (doubt.isPresent()) {
      return lowered(problem, doubt.get());
    }
    for (TargetChoice choice : problem.choices()) {
      if (choice instanceof TargetChoice.ByRecord selected) {
        return explained(
            problem,
            "The record's content selects %s at %s."
                .formatted(selected.target(), selected.call().briefly()));
      }
    }
    return problem;
  }

  private static Problem lowered(Problem problem, TargetChoice.Guess guess) {
    return explained(
            problem,
            "This is only an info because the call at %s may never go to %s."
                .formatted(guess.call().briefly(), guess.target()))
        .withRelated(guess.call(), "its target could not be computed")
        .withSeverity(Severity.INFO)
        .withCircumstance(Circumstance.GUESSED_TARGET);
  }

  private static Problem explained(Problem problem, String sentence) {
    return problem.withWhy((problem.why() + " " + sentence).strip());
  }
}
