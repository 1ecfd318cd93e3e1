package dev.eoslint.analyzer.engine.interpreter;

import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.state.State;
import dev.eoslint.analyzer.symbols.JavaType;
import dev.eoslint.analyzer.symbols.MethodSymbol;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/**
 * Abandons long calls that have nothing to do with Kafka, to keep the analysis fast.
 *
 * <p>A call that does not seem to lead to a client, outside transactions and record processing,
 * mostly contributes a value such as a topic, and those take few steps. If it takes many, it is
 * undone, and its result and all it could change become unknown, for the rest of the unit. A call
 * that reaches a client after all is followed to its end.
 */
final class CallPruning {

  /** The steps of such a call. */
  static final int STEPS = 400;

  /**
   * The steps that it gets more once it handles settings, or may write what a send then tells of.
   */
  static final int MORE_STEPS = 4_000;

  private final Budget budget;
  private final Relevance relevance;
  private final Set<MethodSymbol> pruned = new HashSet<>();

  CallPruning(Budget budget, Relevance relevance) {
    this.budget = budget;
    this.relevance = relevance;
  }

  /** Runs the body of {@code method}; returns nothing, and changes nothing, if that is pruned. */
  Optional<AbstractValue> call(
      MethodSymbol method,
      List<AbstractValue> arguments,
      ExecutionContext at,
      Supplier<Optional<AbstractValue>> body) {
    if (relevance.leadsToClient(method)
        || relevance.isWatched(at)
        || (!budget.limitsCall() && Relevance.holdCodeOrClient(arguments, at.state()))) {
      budget.liftCallLimit();
      return body.get();
    } else if (pruned.contains(method)) {
      return Optional.empty();
    }
    boolean outermost = !budget.limitsCall();
    if (outermost) {
      budget.limitCall(STEPS);
    }
    if (Relevance.handlesSettings(method) || relevance.mayAct(method)) {
      budget.extendCall(MORE_STEPS);
    }
    return outermost ? attempt(method, at.state(), body) : body.get();
  }

  /** Says that a method of a library is about to be called. */
  void meet(JavaType library) {
    if (relevance.isClient(library)) {
      relevance.note(Relevance.Reach.CLIENT);
      budget.liftCallLimit();
    }
  }

  private Optional<AbstractValue> attempt(
      MethodSymbol method, State state, Supplier<Optional<AbstractValue>> body) {
    State before = state.fork();
    try {
      return body.get();
    } catch (Budget.CallTooLong tooLong) {
      state.become(before);
      pruned.add(method);
      return Optional.empty();
    } finally {
      budget.liftCallLimit();
    }
  }
}
