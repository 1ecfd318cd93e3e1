package dev.eoslint.analyzer.lint;

import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.model.TargetChoice;
import dev.eoslint.analyzer.rule.Circumstance;
import dev.eoslint.analyzer.rule.Problem;
import dev.eoslint.analyzer.rule.Rule;
import dev.eoslint.analyzer.rule.RuleInfo;
import dev.eoslint.analyzer.rule.Severity;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Lowers a problem to an info if its path has a call whose target is a guess, unless every target
 * of that call has a problem of the rule. A place keeps its most severe problem, so one path
 * without a guess is enough to fail.
 */
final class GuessGate {

  /** A call with several targets. */
  private record Fork(Site call, Set<String> candidates) {
    static Fork of(TargetChoice.Guess guess) {
      return new Fork(guess.call(), guess.candidates());
    }
  }

  private GuessGate() {}

  static List<Problem> admit(List<Problem> problems, Rule rule) {
    if (problems.stream().allMatch(problem -> problem.choices().isEmpty())) {
      return problems;
    }
    Set<Fork> unanimous =
        unanimous(problems.stream().filter(problem -> fails(problem, rule)).toList());
    return problems.stream().map(problem -> admit(problem, unanimous)).toList();
  }

  private static boolean fails(Problem problem, Rule rule) {
    return problem
        .severity()
        .or(
            () ->
                Optional.ofNullable(rule.getClass().getAnnotation(RuleInfo.class))
                    .map(RuleInfo::severity))
        .filter(severity -> severity == Severity.INFO)
        .isEmpty();
  }

  /** Returns the calls all of whose targets have a problem that rests on no further guess. */
  private static Set<Fork> unanimous(List<Problem> failing) {
    Map<Fork, Set<String>> covered = new HashMap<>();
    for (Problem problem : failing) {
      for (TargetChoice.Guess guess : guessesOf(problem)) {
        covered.computeIfAbsent(Fork.of(guess), first -> new HashSet<>()).addAll(guess.taken());
      }
    }
    Set<Fork> all =
        covered.entrySet().stream()
            .filter(fork -> fork.getValue().equals(fork.getKey().candidates()))
            .map(Map.Entry::getKey)
            .collect(Collectors.toSet());
    List<Problem> left = failing.stream().filter(each -> doubtOf(each, all).isEmpty()).toList();
    return left.size() == failing.size() ? all : unanimous(left);
  }

  /** Returns one guess for each call on the path: the one that leaves the fewest targets. */
  private static Collection<TargetChoice.Guess> guessesOf(Problem problem) {
    Map<Fork, TargetChoice.Guess> guesses = new LinkedHashMap<>();
    for (TargetChoice choice : problem.choices()) {
      if (choice instanceof TargetChoice.Guess guess) {
        guesses.merge(
            Fork.of(guess),
            guess,
            (outer, inner) -> inner.taken().size() < outer.taken().size() ? inner : outer);
      }
    }
    return guesses.values();
  }

  private static Optional<TargetChoice.Guess> doubtOf(Problem problem, Set<Fork> unanimous) {
    return guessesOf(problem).stream()
        .filter(guess -> !unanimous.contains(Fork.of(guess)))
        .findFirst();
  }

  private static Problem admit(Problem problem, Set<Fork> unanimous) {
    Optional<TargetChoice.Guess> doubt = doubtOf(problem, unanimous);
    if (doubt.isPresent()) {
      return lowered(problem, doubt.get());
    }
    for (TargetChoice choice : problem.choices()) {
      if (choice instanceof TargetChoice.ByRecord selected) {
        return explained(
            problem,
            "The record's content selects %s at %s."
                .formatted(selected.target(), placeOf(selected.call())));
      }
    }
    return problem;
  }

  private static Problem lowered(Problem problem, TargetChoice.Guess guess) {
    return explained(
            problem, "This is only an info because eoslint cannot tell which target that call has.")
        .withMessage(
            "If the call at %s goes to %s: %s"
                .formatted(placeOf(guess.call()), guess.target(), problem.message()))
        .withRelated(guess.call(), "may go to another target")
        .withSeverity(Severity.INFO)
        .withCircumstance(Circumstance.GUESSED_TARGET);
  }

  private static Problem explained(Problem problem, String sentence) {
    return problem.withWhy((problem.why() + " " + sentence).strip());
  }

  private static String placeOf(Site call) {
    return call.file().substring(call.file().lastIndexOf('/') + 1) + ":" + call.startLine();
  }
}
