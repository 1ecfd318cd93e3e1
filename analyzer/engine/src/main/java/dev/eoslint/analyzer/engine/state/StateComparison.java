package dev.eoslint.analyzer.engine.state;

import dev.eoslint.analyzer.engine.state.HeapObject.Instance;

/**
 * Checks whether two runs from the same abstract state left the variables and objects that existed
 * before with the same values. It shows that a loop over a set does not depend on the order of the
 * elements, or that a lambda has no side effects.
 */
public final class StateComparison {
  private StateComparison() {}

  /** Returns whether {@code one} and {@code other}, which both follow {@code start}, agree. */
  public static boolean holds(State start, State one, State other) {
    return one.isReachable() == other.isReachable()
        && start.variableNames().stream()
            .allMatch(name -> one.variable(name).equals(other.variable(name)))
        && one.objectsBeside(other).entrySet().stream()
            .filter(changed -> start.object(changed.getKey()).isPresent())
            .allMatch(changed ->
                other.object(changed.getKey()).stream()
                    .allMatch(there -> agree(changed.getValue(), there)));
  }

  /** A static field gets its value when it is first read, which only one run may have done. */
  private static boolean agree(HeapObject one, HeapObject other) {
    if (one instanceof Instance a && other instanceof Instance b) {
      return a.fields().entrySet().stream()
          .allMatch(field ->
              b.fields().getOrDefault(field.getKey(), field.getValue()).equals(field.getValue()));
    } else if (one instanceof ConfigMap a && other instanceof ConfigMap b) {
      return a.entries().equals(b.entries()) && a.complete() == b.complete();
    }
    return one.equals(other);
  }
}
