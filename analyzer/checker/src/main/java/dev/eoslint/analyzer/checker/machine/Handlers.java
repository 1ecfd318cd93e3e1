package dev.eoslint.analyzer.checker.machine;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import dev.eoslint.analyzer.checker.program.Op;
import dev.eoslint.analyzer.checker.value.Failure;
import dev.eoslint.analyzer.checker.value.Thrown;
import dev.eoslint.analyzer.checker.value.Val;
import java.util.function.Supplier;

/**
 * Executes a {@code try} statement in a simulated run, with its {@code catch} and {@code finally}
 * blocks. It logs which handler takes a failure, so that a swallowed one can be blamed on it.
 */
record Handlers(Machine machine, Activation at) {
  Val run(Op.Try attempt) {
    Val value;
    try {
      value = guarded(attempt);
    } catch (Thrown thrown) {
      if (inHandler(() -> cleansUp(attempt))) {
        throw thrown;
      }
      return Val.NULL;
    }
    cleansUp(attempt);
    return value;
  }

  private Val guarded(Op.Try attempt) {
    int start = machine.run.events.size();
    try {
      return machine.inOwnSection(() -> machine.evaluator.evaluate(attempt.body(), at));
    } catch (Thrown thrown) {
      for (Op.Catch handler : attempt.handlers()) {
        if (thrown.failure().isAnyOf(handler.types())) {
          handle(handler, thrown.failure(), start);
          return Val.NULL;
        }
      }
      throw thrown;
    }
  }

  private void handle(Op.Catch handler, Failure failure, int start) {
    RunEvent.Detail detail =
        handler.aroundLoop() ? RunEvent.Detail.AROUND_LOOP : RunEvent.Detail.NONE;
    boolean failed =
        machine.run.events.stream().skip(start).anyMatch(it -> it.kind() == RunEvent.Kind.FAILED);
    machine.log(
        RunEvent.Kind.CAUGHT,
        handler.site(),
        machine.thread.records,
        failed || handler.aroundLoop() ? detail : RunEvent.Detail.WITHOUT_FAILURE);
    at.variables.put(handler.variable(), failure);
    inHandler(() -> machine.evaluator.evaluate(handler.body(), at));
    machine.log(RunEvent.Kind.HANDLED, handler.site(), machine.thread.records, detail);
  }

  /** Returns whether the block ends normally; otherwise its jump replaces what was under way. */
  @CanIgnoreReturnValue
  private boolean cleansUp(Op.Try attempt) {
    String exit = at.exit;
    Val exitValue = at.exitValue;
    at.exit = null;
    machine.evaluator.evaluate(attempt.cleanup(), at);
    if (at.exit != null) {
      return false;
    }
    at.exit = exit;
    at.exitValue = exitValue;
    return true;
  }

  @CanIgnoreReturnValue
  private <T> T inHandler(Supplier<T> code) {
    SimulatedThread thread = machine.thread;
    thread.handlers++;
    try {
      return code.get();
    } finally {
      thread.handlers--;
    }
  }
}
