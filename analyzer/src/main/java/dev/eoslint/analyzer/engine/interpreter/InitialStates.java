package dev.eoslint.analyzer.engine.interpreter;

import dev.eoslint.analyzer.engine.domain.Frame;
import dev.eoslint.analyzer.engine.state.HeapObject;
import dev.eoslint.analyzer.engine.state.State;
import dev.eoslint.analyzer.symbols.TypeSymbol;
import java.util.HashMap;
import java.util.Map;

/**
 * The states that entry points start in: with their own object constructed.
 *
 * <p>All entry points of a class start alike, so the construction is reused, at its full cost to
 * each budget. That needs a state without clients, since dialects keep facts about those per
 * execution.
 */
final class InitialStates {
  private final SymbolicInputs inputs;
  private final Budget budget;
  private final Map<TypeSymbol, Snapshot> snapshots = new HashMap<>();

  private record Snapshot(State state, int steps) {}

  InitialStates(SymbolicInputs inputs, Budget budget) {
    this.inputs = inputs;
    this.budget = budget;
  }

  /** Returns a state with the singleton of {@code type}. The budget must be fresh. */
  State withInstanceOf(TypeSymbol type, Frame outside) {
    Snapshot known = snapshots.get(type);
    if (known != null) {
      budget.charge(known.steps());
      return known.state().fork();
    }
    State state = new State();
    inputs.singleton(type, state, outside);
    if (state.objectIds().stream().allMatch(id -> isPlainData(id, state))) {
      snapshots.put(type, new Snapshot(state.fork(), budget.taken()));
    }
    return state;
  }

  private static boolean isPlainData(int id, State state) {
    return state.statuses(id).isEmpty()
        && state.object(id, HeapObject.LibraryObject.class).isEmpty();
  }
}
