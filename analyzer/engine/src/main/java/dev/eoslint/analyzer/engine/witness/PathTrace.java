package dev.eoslint.analyzer.engine.witness;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The sequence of {@link Step} events along one path of the interpreter, as an immutable linked
 * list. Paths share the nodes from before they forked.
 */
@SuppressWarnings("ReferenceEquality") // the shared steps are the same nodes
public final class PathTrace {
  public static final PathTrace EMPTY = new PathTrace(null, null, 0);

  private final @Nullable Step last;
  private final @Nullable PathTrace before;
  private final int length;
  private final int weight;

  private PathTrace(@Nullable Step last, @Nullable PathTrace before, int length) {
    this.last = last;
    this.before = before;
    this.length = length;
    this.weight =
        last == null || before == null || last instanceof Step.Transition
            ? 0
            : before.weight + weightOf(last);
  }

  public PathTrace then(Step step) {
    return step.equals(last) && !(step instanceof Step.Failure failure && failure.known())
        ? this
        : new PathTrace(step, this, length + 1);
  }

  /** Returns the steps that both have taken. */
  public PathTrace commonWith(PathTrace other) {
    PathTrace left = this;
    PathTrace right = other;
    while (!left.isSame(right)) {
      if (left.length >= right.length) {
        left = left.withoutLast();
      } else {
        right = right.withoutLast();
      }
    }
    return left;
  }

  boolean isSame(PathTrace other) {
    return this == other || (before == other.before && last != null && last.equals(other.last));
  }

  boolean endsWithBranch() {
    return last instanceof Step.Branch;
  }

  /** Returns the trail before a condition, if both took its two outcomes and nothing since. */
  Optional<PathTrace> mergedWith(PathTrace other) {
    return last instanceof Step.Branch one
            && other.last instanceof Step.Branch two
            && one.condition() == two.condition()
            && one.outcome() != two.outcome()
            && withoutLast().isSame(other.withoutLast())
        ? Optional.of(withoutLast())
        : Optional.empty();
  }

  /** Returns whether {@code other} is this trail with further steps, which prove no more. */
  boolean isPrefixOf(PathTrace other) {
    if (weight > other.weight) {
      return false;
    }
    PathTrace prefix = other;
    while (prefix.length > length && !(prefix.last instanceof Step.Transition)) {
      prefix = prefix.withoutLast();
    }
    return isSame(prefix);
  }

  /** Returns how many steps since the last transition can weaken a proof. */
  int weight() {
    return weight;
  }

  private static int weightOf(Step step) {
    boolean hopeless =
        step instanceof Step.Doubt
            || step instanceof Step.UnseenReaction
            || (step instanceof Step.Failure failure && !failure.known());
    return hopeless ? 100 : 1;
  }

  /** Returns the steps in their order. */
  List<Step> steps() {
    Deque<Step> steps = new ArrayDeque<>();
    for (PathTrace at = this; at.last != null; at = at.withoutLast()) {
      steps.addFirst(at.last);
    }
    return List.copyOf(steps);
  }

  private PathTrace withoutLast() {
    return before == null ? EMPTY : before;
  }

  /** Returns whether the path has passed a test of the program's own state, such as a flag. */
  public boolean testsOwnState() {
    return steps().stream()
        .anyMatch(step -> step instanceof Step.Branch branch && !branch.condition().isExternal());
  }
}
