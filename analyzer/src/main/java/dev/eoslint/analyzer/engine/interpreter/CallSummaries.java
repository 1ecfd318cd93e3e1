package dev.eoslint.analyzer.engine.interpreter;

import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.domain.Frame;
import dev.eoslint.analyzer.engine.exception.Exits;
import dev.eoslint.analyzer.engine.exception.Thrown;
import dev.eoslint.analyzer.engine.state.HeapChange;
import dev.eoslint.analyzer.engine.state.Likeness;
import dev.eoslint.analyzer.engine.state.State;
import dev.eoslint.analyzer.engine.typestate.Typestate;
import dev.eoslint.analyzer.symbols.MethodSymbol;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Lets a long call stand for later ones that would do the same, so that work grows with the amount
 * of code and not with the number of ways through it.
 *
 * <p>A summary holds the result, the exceptions and the changes to the heap. Dialects have seen the
 * sends and effects of the first run, and the recording leads the checker to that run's code. A
 * call that hands out a client, or takes a step in a transaction, is run each time.
 */
final class CallSummaries {

  /** A shorter call is not worth comparing. */
  private static final int LONG_CALL = 40;

  private static final int MOST_PER_METHOD = 12;

  private final Interpreter interpreter;
  private final Set<MethodSymbol> longCalls = new HashSet<>();
  private final Map<MethodSymbol, List<Summary>> summaries = new HashMap<>();

  CallSummaries(Interpreter interpreter) {
    this.interpreter = interpreter;
  }

  /** What decides where the actions of a call belong. */
  private record Surroundings(
      List<Frame.EnclosingScope> scopes,
      int detachments,
      boolean inHandler,
      boolean keepsExceptions,
      Set<Integer> watchers,
      Map<Integer, Set<Typestate>> unfinished) {

    static Surroundings of(ExecutionContext at) {
      Frame frame = at.frame();
      return new Surroundings(
          frame.frameworkScopes(),
          frame.detachments(),
          frame.handlesException(),
          at.exits().keepsExceptions(at.state()),
          at.state().protocol().idsOf(status -> status.watches(frame)),
          unfinishedIn(at.state()));
    }
  }

  /**
   * One run of a method.
   *
   * @param frame that of the method
   * @param inputs the receiver and the arguments
   * @param moved the objects whose protocol state it changed, which a replay leaves unknown
   */
  private record Summary(
      Surroundings surroundings,
      Frame frame,
      boolean usesClient,
      List<AbstractValue> inputs,
      State before,
      Optional<HeapChange> change,
      AbstractValue result,
      Set<Integer> moved,
      List<Thrown> thrown) {}

  /** Summaries refer to the objects and the recording of their execution. */
  void startExecution() {
    summaries.clear();
  }

  /** Returns the result of {@code body}, or of an earlier run like it. */
  AbstractValue call(
      MethodSymbol method,
      List<AbstractValue> arguments,
      Frame frame,
      ExecutionContext at,
      Function<ExecutionContext, AbstractValue> body) {
    if (!longCalls.contains(method)) {
      int start = interpreter.budget().taken();
      AbstractValue result = body.apply(at);
      if (interpreter.budget().taken() - start >= LONG_CALL) {
        longCalls.add(method);
      }
      return result;
    }
    List<AbstractValue> inputs = new ArrayList<>(arguments);
    inputs.add(frame.self());
    Surroundings surroundings = Surroundings.of(at);
    for (Summary known : summaries.getOrDefault(method, List.of())) {
      if (known.surroundings().equals(surroundings)
          && known.before().isOfSameExecution(at.state())
          && (!known.usesClient() || known.frame().loops().equals(frame.loops()))) {
        Optional<Map<Integer, Integer>> counterparts =
            Likeness.of(known.inputs(), known.before(), inputs, at.state());
        if (counterparts.isPresent()
            && interpreter.recorder().repeated(method, frame, known.frame())) {
          return replay(known, counterparts.get(), at).withSources(AbstractValue.union(arguments));
        }
      }
    }
    return observe(method, inputs, frame, at, body);
  }

  private AbstractValue observe(
      MethodSymbol method,
      List<AbstractValue> inputs,
      Frame frame,
      ExecutionContext at,
      Function<ExecutionContext, AbstractValue> body) {
    Surroundings surroundings = Surroundings.of(at);
    State before = at.state().fork();
    int clientCalls = interpreter.relevance().clientCalls();
    Exits exits = at.exits().nested();
    AbstractValue result = body.apply(at.with(exits));
    State after = at.state().fork();
    Optional<HeapChange> change =
        after.isReachable() ? Optional.of(StaticFields.change(before, after)) : Optional.empty();
    boolean repeatable =
        Stream.concat(Stream.of(after).filter(State::isReachable), exits.thrown().values().stream())
                .allMatch(end -> unfinishedIn(end).equals(surroundings.unfinished()))
            && change.stream()
                .flatMap(made -> made.footprint(result).stream())
                .allMatch(id -> before.object(id).isPresent() || after.statuses(id).isEmpty());
    if (repeatable) {
      List<Summary> known = summaries.computeIfAbsent(method, first -> new ArrayList<>());
      if (known.size() == MOST_PER_METHOD) {
        known.remove(0);
      }
      known.add(
          new Summary(
              surroundings,
              frame,
              interpreter.relevance().clientCalls() > clientCalls,
              inputs,
              before,
              change,
              result,
              moved(before, after),
              List.copyOf(exits.thrown().keySet())));
    }
    exits.passTo(at.exits());
    return result;
  }

  private static Set<Integer> moved(State before, State after) {
    return before.objectsWithStatus().stream()
        .filter(id -> !before.statuses(id).equals(after.statuses(id)))
        .collect(Collectors.toSet());
  }

  private static AbstractValue replay(
      Summary summary, Map<Integer, Integer> counterparts, ExecutionContext at) {
    State state = at.state();
    CallResults.forget(state);
    State failing = state.fork();
    AbstractValue result =
        summary
            .change()
            .map(change -> change.applyTo(state, summary.result(), counterparts))
            .orElseGet(AbstractValue::opaque);
    summary.moved().forEach(client -> state.changeStatuses(client, Typestate::afterUnseenUse));
    if (!summary.thrown().isEmpty()) {
      failing.joinWith(state);
      summary.thrown().forEach(kind -> at.exits().throwsFrom(kind, failing));
    }
    if (summary.change().isEmpty()) {
      state.markUnreachable();
    }
    return result;
  }

  private static Map<Integer, Set<Typestate>> unfinishedIn(State state) {
    return state.protocol().idsOf(Typestate::isUnfinished).stream()
        .collect(Collectors.toMap(id -> id, state::statuses));
  }
}
