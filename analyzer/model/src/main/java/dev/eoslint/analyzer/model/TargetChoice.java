package dev.eoslint.analyzer.model;

import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** How the analysis has chosen the target of a call. */
public sealed interface TargetChoice {

  /** The call has no other target, or the code's own branches and settings lead to this one. */
  TargetChoice ONLY = Certain.ONLY;

  /** A loop calls each of the targets. */
  TargetChoice EACH = Certain.EACH;

  /** The choices that need no explanation. */
  enum Certain implements TargetChoice {
    ONLY,
    EACH
  }

  /**
   * The data of the record selects the target, so some record can select this one.
   *
   * @param call the call with several targets
   * @param target this one, for people
   */
  record ByRecord(Site call, String target) implements TargetChoice {}

  /**
   * The call runs one of several targets, and nothing shows that it is ever this one.
   *
   * @param call the call with several targets
   * @param target this one, for people
   * @param candidates an id for each target
   * @param taken the ids of the targets that run the code of this step, as all heirs of a base
   *     class do
   */
  record Guess(Site call, String target, Set<String> candidates, Set<String> taken)
      implements TargetChoice {
    public Guess {
      candidates = Set.copyOf(candidates);
      taken = Set.copyOf(taken);
    }

    /** Returns whether {@code other} is a guess among the same targets of the same call. */
    public boolean isRivalOf(Guess other) {
      return call.equals(other.call) && candidates.equals(other.candidates);
    }

    /** Returns this guess as also taken by the targets of its rivals among {@code others}. */
    public Guess with(List<Guess> others) {
      Set<String> all = new HashSet<>(taken);
      others.stream().filter(this::isRivalOf).forEach(other -> all.addAll(other.taken));
      return new Guess(call, target, candidates, all);
    }

    /** Returns whether it makes no difference which target runs. */
    public boolean isTakenByAll() {
      return taken.equals(candidates);
    }
  }

  /** Returns the choices at those steps of a path that have several targets. */
  static List<TargetChoice> along(List<CallStep> path) {
    return path.stream().map(CallStep::choice).filter(choice -> !choice.equals(ONLY)).toList();
  }

  /** Returns one guess for each call: the one that leaves the fewest targets. */
  static List<Guess> guessesAmong(List<TargetChoice> choices) {
    Map<List<Object>, Guess> byCall = new LinkedHashMap<>();
    for (TargetChoice choice : choices) {
      if (choice instanceof Guess guess) {
        byCall.merge(
            List.of(guess.call, guess.candidates),
            guess,
            (outer, inner) -> inner.taken.size() < outer.taken.size() ? inner : outer);
      }
    }
    return List.copyOf(byCall.values());
  }

  /** Returns whether the target of any step is a guess. */
  static boolean isGuessed(List<CallStep> path) {
    return path.stream().anyMatch(step -> step.choice() instanceof Guess);
  }
}
