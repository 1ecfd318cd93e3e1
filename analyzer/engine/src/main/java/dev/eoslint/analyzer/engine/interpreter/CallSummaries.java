package dev.eoslint.analyzer.engine.interpreter;

import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.domain.Frame;
import dev.eoslint.analyzer.engine.exception.Exits;
import dev.eoslint.analyzer.engine.state.State;
import dev.eoslint.analyzer.engine.state.ValueEquivalence;
import dev.eoslint.analyzer.symbols.MethodSymbol;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/**
 * A cache of method summaries: when a long method is called again with equivalent inputs and
 * context, the effect of the earlier run is replayed instead of interpreting the body. So the work
 * grows with the amount of code, and not with the number of call paths.
 *
 * <p>Nothing is lost: the library models have seen the sends and effects of the earlier run, and
 * the recording of the execution points the model checker to that run's code.
 */
final class CallSummaries {

  /** A shorter call is not worth comparing. */
  private static final int LONG_CALL = 40;

  /**
   * Up to so many steps of an execution, a call that acts is always run: a dialect judges each
   * action by the guards, writes and waits around it, which a summary does not compare.
   */
  private static final int EXACT_STEPS = 10_000;

  private static final int MOST_PER_METHOD = 16;

  private final Interpreter interpreter;
  private final HeavyCalls heavy;
  private final Set<MethodSymbol> longCalls = new HashSet<>();
  private final Map<MethodSymbol, List<CallSummary>> summaries = new HashMap<>();

  CallSummaries(Interpreter interpreter, HeavyCalls heavy) {
    this.heavy = heavy;
    this.interpreter = interpreter;
  }

  /** Summaries refer to the objects and the recording of their execution. */
  void startExecution() {
    summaries.clear();
    heavy.startExecution();
  }

  /**
   * Returns the result of {@code body}, which runs in {@code frame}, or of an earlier run like it;
   * nothing for a {@link HeavyCalls heavy call} that is not run again.
   */
  Optional<AbstractValue> call(
      MethodSymbol method,
      List<AbstractValue> arguments,
      Frame frame,
      ExecutionContext at,
      Function<ExecutionContext, AbstractValue> body) {
    List<AbstractValue> inputs = new ArrayList<>(arguments);
    inputs.add(frame.self());
    if (!longCalls.contains(method)) {
      int start = interpreter.budget().taken();
      Optional<AbstractValue> result = heavy.call(method, inputs, at, () -> body.apply(at));
      if (interpreter.budget().taken() - start >= LONG_CALL) {
        longCalls.add(method);
      }
      return result;
    }
    CallSummary.Surroundings surroundings = CallSummary.Surroundings.of(at);
    List<CallSummary> all = summaries.computeIfAbsent(method, first -> new ArrayList<>());
    List<CallSummary> fitting =
        all.stream()
            .filter(known ->
                known.reach() == Relevance.Reach.NOTHING
                    || interpreter.budget().taken() > EXACT_STEPS)
            .filter(known -> known.fits(surroundings, frame, at.state()))
            // A flag may have kept the earlier run from the client, as in "if (!open) begin();".
            .filter(known ->
                !interpreter.relevance().leadsToClient(method)
                    || known.hasAssumptionsOf(at.state()))
            .toList();
    return reuse(fitting, inputs, frame, at)
        .map(result -> result.withSources(AbstractValue.union(arguments)))
        .or(() ->
            heavy.call(
                method, inputs, at, () -> observe(all, surroundings, inputs, frame, at, body)));
  }

  private Optional<AbstractValue> reuse(
      List<CallSummary> fitting, List<AbstractValue> inputs, Frame frame, ExecutionContext at) {
    for (CallSummary known : fitting) {
      Optional<Map<Integer, Integer>> counterparts =
          ValueEquivalence.of(known.inputs(), known.before(), inputs, at.state());
      if (counterparts.isPresent() && interpreter.recorder().repeated(frame, known.frame())) {
        interpreter.relevance().note(known.reach());
        return Optional.of(known.replay(counterparts.get(), at));
      }
    }
    return Optional.empty();
  }

  private AbstractValue observe(
      List<CallSummary> all,
      CallSummary.Surroundings surroundings,
      List<AbstractValue> inputs,
      Frame frame,
      ExecutionContext at,
      Function<ExecutionContext, AbstractValue> body) {
    State before = at.state().fork();
    Relevance.Mark start = interpreter.relevance().mark();
    Exits exits = at.exits().nested();
    AbstractValue result = body.apply(at.with(exits));
    State after = at.state().fork();
    CallSummary run =
        new CallSummary(
            surroundings,
            frame,
            interpreter.relevance().since(start),
            inputs,
            before,
            after,
            Optional.of(after)
                .filter(State::isReachable)
                .map(end -> StaticFields.change(before, end)),
            result,
            exits.thrown());
    if (run.isRepeatable()) {
      if (all.size() == MOST_PER_METHOD) {
        all.remove(0);
      }
      all.add(run);
    }
    exits.passTo(at.exits());
    return result;
  }
}
