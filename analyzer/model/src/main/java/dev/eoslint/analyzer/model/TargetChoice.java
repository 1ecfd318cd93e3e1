package dev.eoslint.analyzer.model;

import java.util.List;
import java.util.Set;

/** How the analysis has chosen the target of a call. */
@Internal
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
  }

  /** Returns whether the target of any step is a guess. */
  static boolean isGuessed(List<CallStep> path) {
    return path.stream().anyMatch(step -> step.choice() instanceof Guess);
  }
}
