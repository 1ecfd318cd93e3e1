package dev.eoslint.analyzer.engine.interpreter;

import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.entry.ClientCallers;
import dev.eoslint.analyzer.engine.state.State;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.symbols.JavaType;
import dev.eoslint.analyzer.symbols.MethodSymbol;
import dev.eoslint.analyzer.symbols.TypeSymbol;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/**
 * Keeps an entry point from spending its budget before it reaches a client.
 *
 * <p>A call that does not seem to lead to a client, outside transactions and record processing, can
 * only contribute a value such as a setting, and those take few steps. If it takes many, it is
 * undone, and its result and all it could change become unknown. A call that reaches a client after
 * all is followed to its end.
 */
final class CallPruning {
  /** The steps of such a call. */
  static final int STEPS = 500;

  /** The first steps of an entry point, in which no call is pruned. */
  static final int UNPRUNED_STEPS = 5_000;

  /**
   * The steps to construct an injected object without clients, which can pull in a whole container.
   */
  private static final int CONSTRUCTION_STEPS = 1_000;

  private final Budget budget;
  private final ClientCallers callers;
  private final Set<Site> pruned = new HashSet<>();

  CallPruning(Budget budget, ClientCallers callers) {
    this.budget = budget;
    this.callers = callers;
  }

  /** Runs the body of {@code method}; returns nothing, and changes nothing, if that is pruned. */
  Optional<AbstractValue> call(
      MethodSymbol method,
      List<AbstractValue> arguments,
      ExecutionContext at,
      Supplier<AbstractValue> body) {
    boolean wanted =
        callers.contains(method)
            || (!budget.limitsCall() && holdCodeOrClient(arguments, at.state()));
    return run(
        method.declaration().nameSite(),
        wanted,
        Math.max(STEPS, UNPRUNED_STEPS - budget.taken()),
        at,
        body);
  }

  private static boolean holdCodeOrClient(List<AbstractValue> arguments, State state) {
    return arguments.stream().anyMatch(argument -> LibraryCalls.isTask(argument, state))
        || AbstractValue.referencesOf(arguments).stream()
            .anyMatch(id -> !state.statuses(id).isEmpty());
  }

  /** Forgets what the previous entry point pruned. */
  void reset() {
    pruned.clear();
  }

  /** Runs the construction of an object from outside; changes nothing if that is pruned. */
  void construct(TypeSymbol type, ExecutionContext at, Supplier<AbstractValue> construction) {
    boolean wanted = callers.containsMemberOf(type);
    run(type.declaration().nameSite(), wanted, CONSTRUCTION_STEPS, at, construction);
  }

  /** Says that a method of a library is about to be called. */
  void meet(JavaType library) {
    if (budget.limitsCall() && callers.isClient(library)) {
      budget.liftCallLimit();
    }
  }

  private Optional<AbstractValue> run(
      Site code,
      boolean wanted,
      int steps,
      ExecutionContext at,
      Supplier<AbstractValue> execution) {
    if (wanted || at.frame().isWatched() || at.state().watches(at.frame())) {
      budget.liftCallLimit();
      return Optional.of(execution.get());
    } else if (pruned.contains(code)) {
      return Optional.empty();
    }
    return budget.limitsCall()
        ? Optional.of(execution.get())
        : attempt(code, steps, at.state(), execution);
  }

  private Optional<AbstractValue> attempt(
      Site code, int steps, State state, Supplier<AbstractValue> execution) {
    State before = state.fork();
    budget.limitCall(steps);
    try {
      return Optional.of(execution.get());
    } catch (Budget.CallTooLong tooLong) {
      state.become(before);
      pruned.add(code);

      return Optional.empty();
    } finally {
      budget.liftCallLimit();
    }
  }
}
