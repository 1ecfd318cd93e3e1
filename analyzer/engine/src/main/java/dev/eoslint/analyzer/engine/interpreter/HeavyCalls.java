package dev.eoslint.analyzer.engine.interpreter;

import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.domain.Frame;
import dev.eoslint.analyzer.engine.state.State;
import dev.eoslint.analyzer.engine.state.ValueEquivalence;
import dev.eoslint.analyzer.symbols.MethodSymbol;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/**
 * Limits how often a very expensive method is interpreted, such as the start of a runtime that many
 * entry points call, by skipping further calls. Even where no {@link CallSummary} fits, another run
 * with the same inputs shows little that is new.
 */
final class HeavyCalls {

  /** The steps from which on a call is heavy. */
  private static final int STEPS = 4_000;

  /** A pipeline has to see all that it calls, and gets runs of its own. */
  private static final int RUNS_OF_A_PIPELINE = 2;

  /** A call of so many steps runs once in each pipeline, and once for all other code. */
  private static final int HUGE_STEPS = 20_000;

  /** After so many steps, the threads of an execution's threads are left to be entry points. */
  private static final int STEPS_OF_THREADS = 30_000;

  private final Budget budget;
  private final Relevance relevance;
  private final Set<MethodSymbol> heavy = new HashSet<>();
  private final Set<MethodSymbol> huge = new HashSet<>();
  private final Set<MethodSymbol> hugeInExecution = new HashSet<>();
  private final Set<Call> inUnit = new HashSet<>();
  private final Map<Call, Integer> inExecution = new HashMap<>();

  private final Map<MethodSymbol, Integer> stepsInExecution = new HashMap<>();

  private record Call(MethodSymbol method, List<Object> inputs) {}

  HeavyCalls(Budget budget, Relevance relevance) {
    this.budget = budget;
    this.relevance = relevance;
  }

  void startExecution() {
    inExecution.clear();
    hugeInExecution.clear();
    stepsInExecution.clear();
  }

  /** Runs the body of {@code method}; returns nothing if it has run often enough. */
  Optional<AbstractValue> call(
      MethodSymbol method,
      List<AbstractValue> inputs,
      ExecutionContext at,
      Supplier<AbstractValue> body) {
    if ((huge.contains(method) && (!relevance.isWatched(at) || hugeInExecution.contains(method)))
        || (budget.taken() > STEPS_OF_THREADS
            && at.frame().detachments() > 1
            && !at.frame().isIn(Frame.Processing.class))) {
      return Optional.empty();
    } else if (heavy.contains(method)) {
      Call call = describe(method, inputs, at.state());
      boolean repeats =
          relevance.isWatched(at)
              ? inExecution.getOrDefault(call, 0) >= RUNS_OF_A_PIPELINE
              : inUnit.contains(call);
      if (repeats || isSpentInHandler(method, at)) {
        return Optional.empty();
      }
    }
    State before = at.state().fork();
    int start = budget.taken();
    AbstractValue result = body.get();
    if (budget.taken() - start >= STEPS) {
      Call call = describe(method, inputs, before);
      heavy.add(method);
      if (budget.taken() - start >= HUGE_STEPS) {
        huge.add(method);
        hugeInExecution.add(method);
      }
      inUnit.add(call);
      stepsInExecution.merge(method, budget.taken() - start, Integer::sum);
      inExecution.merge(call, 1, Integer::sum);
    }
    return Optional.of(result);
  }

  /**
   * A catch block runs once for each kind of exception and each round of its loop, and often calls
   * the same long shutdown. So there, the runs of a method add up to a huge call.
   */
  private boolean isSpentInHandler(MethodSymbol method, ExecutionContext at) {
    return at.frame().handlesException() && stepsInExecution.getOrDefault(method, 0) >= HUGE_STEPS;
  }

  private static Call describe(MethodSymbol method, List<AbstractValue> inputs, State state) {
    return new Call(
        method, inputs.stream().map(input -> ValueEquivalence.outline(input, state)).toList());
  }
}
