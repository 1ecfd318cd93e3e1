package dev.eoslint.analyzer.dialect.timing;

import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.spi.Invocation;
import dev.eoslint.analyzer.engine.state.HeapObject.Closure;
import dev.eoslint.analyzer.engine.state.HeapObject.Instance;
import dev.eoslint.analyzer.engine.state.State;
import dev.eoslint.analyzer.facts.FactCollector;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * {@code CountDownLatch}. A latch that is counted down by code which the same execution starts,
 * such as the callback of a send, says nothing on how long it takes.
 */
record Latches(FactCollector facts) {

  static final String TYPE = "java.util.concurrent.CountDownLatch";

  /** Returns a latch that can be told apart from others, if the call makes one. */
  static Optional<AbstractValue> create(Invocation invocation) {
    return invocation.creates(TYPE)
        ? Optional.of(invocation.newObject(TYPE, Map.of()))
        : Optional.empty();
  }

  /** Notes who counts down. */
  void observe(Invocation invocation) {
    if (invocation.calls(TYPE, "countDown")) {
      invocation.receivers().forEach(facts::addSignal);
    }
  }

  /** Returns whether the call waits for something that this execution has no part in. */
  boolean waitsForOthers(Invocation invocation) {
    List<Integer> latches = invocation.receivers();
    return invocation.calls(TYPE, "await")
        && latches.size() == 1
        && !facts.isSignalled(latches.get(0))
        && !isGivenAway(latches.get(0), invocation);
  }

  /** Objects and functions that hold the latch can count it down at any time. */
  private static boolean isGivenAway(int latch, Invocation invocation) {
    State state = invocation.state();
    List<Integer> self = invocation.frame().self().references();
    return state.objectIds().stream()
        .anyMatch(id ->
            state
                .object(id, Instance.class)
                .filter(other -> !self.contains(id))
                .map(Instance::fields)
                .or(() -> state.object(id, Closure.class).map(Closure::captured))
                .filter(values -> holds(values, latch))
                .isPresent());
  }

  private static boolean holds(Map<String, AbstractValue> values, int latch) {
    return values.values().stream().anyMatch(value -> value.references().contains(latch));
  }
}
