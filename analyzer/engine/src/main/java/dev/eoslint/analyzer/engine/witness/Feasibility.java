package dev.eoslint.analyzer.engine.witness;

import dev.eoslint.analyzer.model.Proof;
import dev.eoslint.analyzer.model.Sighting;
import dev.eoslint.analyzer.model.Site;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Judges whether a real run can take one recorded path ({@link PathTrace}) to a typestate, or
 * whether its conditions, loops or exceptions leave doubt. The call that set the typestate is taken
 * to be reachable. So the proof covers the steps after that call, and the conditions around it
 * whose branches have since been joined.
 */
final class Feasibility {
  private final List<Step> earlier;
  private final Origin origin;
  private final List<Step> later;
  private final Set<Step> common;
  private final boolean unfinished;

  /**
   * Takes a path with at least one transition.
   *
   * @param common the steps that all paths to the current place have taken
   * @param unfinished whether the state needs a further call
   */
  Feasibility(List<Step> steps, Set<Step> common, boolean unfinished) {
    int last = steps.size() - 1;
    while (!(steps.get(last) instanceof Step.Transition)) {
      last--;
    }
    this.earlier = steps.subList(0, last);
    this.origin = ((Step.Transition) steps.get(last)).origin();
    this.later = steps.subList(last + 1, steps.size());
    this.common = common;
    this.unfinished = unfinished;
  }

  Sighting at(Origin now, Optional<Site> call) {
    Proof reach = reach(call);
    Proof failures = failures();
    boolean guarded = isGuarded();
    Proof start = reach.and(origin.leadsTo(now) ? Proof.COMPLETE : Proof.UNKNOWN_START);
    Proof path =
        !later.contains(new Step.Doubt()) && !guarded && passesConditions() && passesLoops()
            ? Proof.COMPLETE
            : Proof.UNKNOWN_PATH;
    Proof proof = start.and(path).and(failures);
    return new Sighting(
        proof,
        start.and(failures).and(guarded ? Proof.UNKNOWN_PATH : Proof.COMPLETE),
        isStraight(),
        origin.startup() == now.startup() && origin.task() == now.task(),
        guarded && reach.isComplete());
  }

  /** Returns how far it is proven that no call on the way throws first. */
  private Proof reach(Optional<Site> call) {
    Step reaction = new Step.UnseenReaction();
    if (later.contains(reaction) || (earlier.contains(reaction) && !common.contains(reaction))) {
      return Proof.UNSEEN_CODE;
    }
    return Stream.concat(only(Step.Mistake.class, earlier), only(Step.Mistake.class, later))
            .allMatch(mistake -> call.equals(Optional.of(mistake.call())))
        ? Proof.COMPLETE
        : Proof.EARLIER_MISTAKE;
  }

  /** Returns whether every path here has tested something that may mirror the state. */
  private boolean isGuarded() {
    return only(Step.Branch.class, later)
            .anyMatch(branch -> common.contains(branch) && !branch.condition().isExternal())
        || only(Step.Asserted.class, later).anyMatch(test -> !test.condition().isExternal());
  }

  /**
   * A flag around the transition counts here: in {@code if (open) producer().commit();}, the getter
   * creates a producer only on a path that the flag rules out.
   */
  private boolean isStraight() {
    return !hasFailed()
        && needed().isEmpty()
        && only(Step.Branch.class, earlier).allMatch(branch -> branch.condition().isExternal());
  }

  private Proof failures() {
    List<Step.Failure> failures = only(Step.Failure.class, later).toList();
    if (failures.contains(new Step.Failure(false)) && !later.contains(new Step.ExpectedFailure())) {
      return Proof.UNKNOWN_FAILURE;
    }
    return failures.size() > 1 ? Proof.SEVERAL_FAILURES : Proof.COMPLETE;
  }

  private boolean hasFailed() {
    return only(Step.Failure.class, later).findAny().isPresent();
  }

  /** Returns the outcomes without which the object would not be in this state here. */
  private List<Step.Branch> needed() {
    return Stream.concat(
            only(Step.Branch.class, earlier).filter(branch -> !common.contains(branch)),
            only(Step.Branch.class, later))
        .toList();
  }

  /**
   * A flag or counter may mirror the state, so only conditions on outside data count. Those that
   * decide on the call itself do not show that its end is skipped: in {@code if (event.isFirst())
   * begin();}, the data may guarantee the order.
   */
  private boolean passesConditions() {
    List<Step.Branch> needed = needed();
    List<Step.Branch> fresh =
        only(Step.Branch.class, later).filter(branch -> !repeatsEarlier(branch)).toList();
    return needed.stream().allMatch(branch -> branch.condition().isExternal())
        && fresh.stream().noneMatch(this::mayBeDecided)
        && (needed.isEmpty() || !unfinished || hasFailed() || !fresh.isEmpty());
  }

  private boolean repeatsEarlier(Step.Branch branch) {
    return only(Step.Branch.class, earlier).anyMatch(first -> isRepeat(first, branch));
  }

  private static boolean isRepeat(Step.Branch first, Step.Branch second) {
    return first.condition().isSameCode(second.condition()) && first.outcome() == second.outcome();
  }

  /** Returns whether an earlier condition reads the same data. */
  private boolean mayBeDecided(Step.Branch branch) {
    return Stream.concat(earlier.stream(), later.stream().takeWhile(step -> !step.equals(branch)))
        .anyMatch(step ->
            step instanceof Step.Branch other
                ? !isRepeat(other, branch) && branch.condition().mayCorrelate(other.condition())
                : step instanceof Step.Entered entered
                    && branch.condition().mayCorrelate(entered.loop()));
  }

  private boolean passesLoops() {
    return only(Step.Repeated.class, later).allMatch(this::passes);
  }

  /**
   * A loop that leaves several states may end exactly when its work is finished, as with {@code if
   * (item.isLast()) commit();}. A failure does not keep to such a plan, unless its handler changes
   * what the loop tests.
   */
  private boolean passes(Step.Repeated test) {
    boolean stopped =
        Stream.concat(only(Step.Handler.class, earlier), only(Step.Handler.class, later))
            .anyMatch(handler -> test.loop().reads(handler.variables().get()));
    return !stopped
        && (hasFailed()
            || wasSetInHandler()
            || (test.outcome() && unfinished)
            || !test.mayMirror().getAsBoolean());
  }

  private boolean wasSetInHandler() {
    return only(Step.Handler.class, earlier).anyMatch(handler -> !common.contains(handler));
  }

  private static <T extends Step> Stream<T> only(Class<T> form, List<Step> steps) {
    return steps.stream().filter(form::isInstance).map(form::cast);
  }
}
