package dev.eoslint.analyzer.engine.interpreter;

import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.entry.ClientCallers;
import dev.eoslint.analyzer.engine.state.State;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.symbols.JavaType;
import dev.eoslint.analyzer.symbols.MethodSymbol;
import dev.eoslint.analyzer.symbols.TypeSymbol;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/**
 * Keeps execution near the clients once steps are scarce.
 *
 * <p>A detour is a call or construction that does not seem to lead to a client, outside of
 * transactions and of the processing of records. All that it can bring is a value, such as a
 * setting, and those take few steps. One that takes many is given up as if it had never been
 * entered, and is not entered again. One that comes to a client after all is no detour.
 */
final class CallPruning {

  /** The steps of a detour at first. */
  static final int LONGEST = 2_000;

  /** Its steps after many were given up: enough to fill a map with forty settings. */
  static final int SHORTEST = 250;

  /** Each detour that is given up takes this part of the steps from the next ones. */
  private static final int SHORTENING = 4;

  private final Budget budget;
  private final Supplier<ClientCallers> callers;
  private final Set<Site> givenUp = new LinkedHashSet<>();
  private int length = LONGEST;

  CallPruning(Budget budget, Supplier<ClientCallers> callers) {
    this.budget = budget;
    this.callers = callers;
  }

  /** Runs the body of {@code method}; returns nothing, and changes nothing, if that is given up. */
  Optional<AbstractValue> call(
      MethodSymbol method,
      List<AbstractValue> arguments,
      ExecutionContext at,
      Supplier<AbstractValue> body) {
    boolean wanted =
        budget.isPlenty()
            || callers.get().contains(method)
            || (!budget.isOnDetour() && holdCodeOrClient(arguments, at.state()));
    return run(method.declaration().nameSite(), wanted, at, body);
  }

  private static boolean holdCodeOrClient(List<AbstractValue> arguments, State state) {
    return arguments.stream().anyMatch(argument -> LibraryCalls.isTask(argument, state))
        || AbstractValue.referencesOf(arguments).stream()
            .anyMatch(id -> !state.statuses(id).isEmpty());
  }

  List<Site> givenUp() {
    return List.copyOf(givenUp);
  }

  /** Runs the construction of an object from outside; changes nothing if that is given up. */
  void construct(TypeSymbol type, ExecutionContext at, Supplier<AbstractValue> construction) {
    boolean wanted = budget.isPlenty() || callers.get().containsMemberOf(type);
    run(type.declaration().nameSite(), wanted, at, construction);
  }

  /** Says that a method of a library is about to be called. */
  void meet(JavaType library) {
    if (budget.isOnDetour() && callers.get().isClient(library)) {
      budget.endDetour();
    }
  }

  private Optional<AbstractValue> run(
      Site code, boolean wanted, ExecutionContext at, Supplier<AbstractValue> execution) {
    if (wanted || at.frame().isWatched() || at.state().watches(at.frame())) {
      budget.endDetour();
      return Optional.of(execution.get());
    } else if (givenUp.contains(code)) {
      return Optional.empty();
    }
    return budget.isOnDetour()
        ? Optional.of(execution.get())
        : attempt(code, at.state(), execution);
  }

  private Optional<AbstractValue> attempt(
      Site code, State state, Supplier<AbstractValue> execution) {
    State before = state.fork();
    budget.startDetour(length);
    try {
      return Optional.of(execution.get());
    } catch (Budget.DetourTooLong tooLong) {
      state.become(before);
      givenUp.add(code);
      length = Math.max(length - length / SHORTENING, SHORTEST);
      return Optional.empty();
    } finally {
      budget.endDetour();
    }
  }
}
