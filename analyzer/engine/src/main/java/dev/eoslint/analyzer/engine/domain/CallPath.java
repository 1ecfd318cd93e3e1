package dev.eoslint.analyzer.engine.domain;

import dev.eoslint.analyzer.model.CallStep;
import java.util.AbstractList;
import java.util.Arrays;
import java.util.List;
import java.util.RandomAccess;
import org.jspecify.annotations.Nullable;

/**
 * An immutable list of the call sites that lead from an entry point to the current code: its
 * calling context. It caches its hash code, because such paths are the keys of most tables of an
 * execution.
 */
final class CallPath extends AbstractList<CallStep> implements RandomAccess {

  private final CallStep[] steps;
  private final int hash;

  private CallPath(CallStep[] steps, int hash) {
    this.steps = steps;
    this.hash = hash;
  }

  static CallPath of(List<CallStep> steps) {
    return steps instanceof CallPath path
        ? path
        : new CallPath(steps.toArray(CallStep[]::new), steps.hashCode());
  }

  CallPath then(CallStep step) {
    CallStep[] longer = Arrays.copyOf(steps, steps.length + 1);
    longer[steps.length] = step;
    return new CallPath(longer, 31 * hash + step.hashCode());
  }

  @Override
  public CallStep get(int index) {
    return steps[index];
  }

  @Override
  public int size() {
    return steps.length;
  }

  @Override
  public int hashCode() {
    return hash;
  }

  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof CallPath path
        ? hash == path.hash && Arrays.equals(steps, path.steps)
        : super.equals(other);
  }
}
