package dev.eoslint.analyzer.engine.interpreter;

import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.state.Constants;
import dev.eoslint.analyzer.engine.state.Escapes;
import dev.eoslint.analyzer.engine.state.HeapObject.Instance;
import dev.eoslint.analyzer.engine.state.Sharing;
import dev.eoslint.analyzer.engine.state.State;
import dev.eoslint.analyzer.engine.state.Widening;
import dev.eoslint.analyzer.symbols.MethodSymbol;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Approximates recursive methods. A recursive call is not entered. If it passes other constants or
 * objects than the running call has, as a retry passes a higher count, the body is interpreted
 * again afterward with widened arguments.
 */
final class Recursion {
  private final Map<MethodSymbol, List<Call>> pending = new HashMap<>();
  private final Interpreter interpreter;

  Recursion(Interpreter interpreter) {
    this.interpreter = interpreter;
  }

  /** A call with its receiver first among the operands. */
  private record Call(List<AbstractValue> operands, State state) {
    boolean covers(Call other) {
      return operands.size() == other.operands.size()
          && IntStream.range(0, operands.size())
              .allMatch(index ->
                  Widening.covers(
                      operands.get(index), state, other.operands.get(index), other.state))
          && operands.stream()
              .map(each -> sharingOf(each, state))
              .toList()
              .equals(operands.stream().map(each -> sharingOf(each, other.state)).toList());
    }

    private static List<Sharing> sharingOf(AbstractValue value, State state) {
      return state.objects(value, Instance.class).stream().map(Instance::sharing).toList();
    }

    Call widenedFrom(Call first) {
      return new Call(
          IntStream.range(0, operands.size())
              .mapToObj(index ->
                  index > 0
                          && !(index < first.operands.size()
                              && first.operands.get(index).equals(operands.get(index)))
                      ? Constants.forgotten(operands.get(index), state)
                      : operands.get(index))
              .toList(),
          state);
    }
  }

  private static Call callOf(AbstractValue self, List<AbstractValue> arguments, State state) {
    return new Call(Stream.concat(Stream.of(self), arguments.stream()).toList(), state.fork());
  }

  /** Notes a call of {@code method}, which is running. */
  void note(MethodSymbol method, AbstractValue self, List<AbstractValue> arguments, State state) {
    Escapes.share(self, state);
    for (AbstractValue argument : arguments) {
      Escapes.escape(argument, state);
      Escapes.shareCaptured(argument, state);
    }
    Optional.ofNullable(pending.get(method))
        .ifPresent(calls -> calls.add(callOf(self, arguments, state)));
  }

  /**
   * Runs {@code body}, the method of the frame of {@code at}, and again for what it passes to
   * itself.
   */
  AbstractValue run(
      MethodSymbol method,
      List<AbstractValue> arguments,
      ExecutionContext at,
      BiFunction<List<AbstractValue>, ExecutionContext, AbstractValue> body) {
    List<Call> calls = new ArrayList<>();
    if (pending.putIfAbsent(method, calls) != null) {
      return body.apply(arguments, at);
    }
    try {
      List<Call> done = new ArrayList<>(List.of(callOf(at.frame().self(), arguments, at.state())));
      AbstractValue result = body.apply(arguments, at);
      for (int index = 0;
          index < calls.size() && done.size() < Widening.MOST_ROUNDS && interpreter.isThorough(at);
          index++) {
        Call call = calls.get(index).widenedFrom(done.get(0));
        if (done.stream().noneMatch(earlier -> earlier.covers(call))) {
          done.add(call);
          State path = call.state().fork();
          path.restore(at.state().locals());
          Escapes.escape(
              body.apply(
                  call.operands().subList(1, call.operands().size()),
                  at.with(path).with(at.frame().within(method.owner(), call.operands().get(0)))),
              path);
          Escapes.afterTask(path, at.state());
        }
      }
      return result;
    } finally {
      pending.remove(method);
    }
  }
}
