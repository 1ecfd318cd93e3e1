package dev.eoslint.analyzer.checker.machine;

import dev.eoslint.analyzer.checker.library.LibraryCall;
import dev.eoslint.analyzer.checker.program.AroundAdvice;
import dev.eoslint.analyzer.checker.program.Op;
import dev.eoslint.analyzer.checker.value.Data;
import dev.eoslint.analyzer.checker.value.Failure;
import dev.eoslint.analyzer.checker.value.Thrown;
import dev.eoslint.analyzer.checker.value.Val;
import dev.eoslint.analyzer.knowledge.library.LibraryNames;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;

/**
 * A simulated function that wraps another: one to which Resilience4j has added a retry or a
 * fallback, or a composed predicate. Its {@code code} gets the arguments and the call that invokes
 * it.
 */
record Decorated(BiFunction<List<Val>, Op.Call, Val> code) implements Val {
  /** Returns the result of a call that makes or uses one; empty for any other call. */
  static Optional<Val> call(LibraryCall call, Machine machine) {
    if (!(call.receiver() instanceof Decorated) && !call.op().type().contains(".resilience4j.")) {
      return Optional.empty();
    }
    String method = LibraryNames.DECORATORS.meaningOf(call.method());
    if (call.receiver() instanceof Decorated self) {
      return Optional.ofNullable(
          switch (method) {
            case "withCircuitBreaker", "decorate" -> self;
            case "withRetry" -> self.retrying(machine);
            case "withFallback" -> self.withFallback(call, machine);
            case "get" -> self.code.apply(call.arguments(), call.op());
            default -> {
              machine.host.doubts(call.op());
              yield null;
            }
          });
    } else if (call.receiver() != null && call.op().type().contains(".resilience4j.decorators.")) {
      // Start-up code has wrapped the function, perhaps in a fallback.
      machine.host.doubts(call.op());
      return Optional.empty();
    } else if (!call.op().type().startsWith("io.github.resilience4j.")
        || call.arguments().isEmpty()
        || !(method.equals("ofSupplier") || method.equals("decorateSupplier"))) {
      return Optional.empty();
    }
    Val function = call.argument(call.arguments().size() - 1);
    Decorated plain = new Decorated((given, op) -> machine.host.apply(function, given, op));
    return Optional.of(call.type().equals("Retry") ? plain.retrying(machine) : plain);
  }

  private Decorated retrying(Machine machine) {
    return new Decorated((given, op) ->
        new Retries(machine)
            .retrying(
                AroundAdvice.Attempts.USUAL,
                () -> code.apply(given, op),
                failure -> {
                  throw new Thrown(failure);
                }));
  }

  private Decorated withFallback(LibraryCall call, Machine machine) {
    Val fallback = call.argument(Math.max(0, call.arguments().size() - 1));
    Retries retries = new Retries(machine);
    return new Decorated((given, op) ->
        retries.retrying(
            AroundAdvice.Attempts.ONE,
            () -> code.apply(given, op),
            failure -> {
              if (call.arguments().size() > 1 && !takes(call, failure)) {
                throw new Thrown(failure);
              }
              // A fallback with two parameters takes the result first.
              List<Val> arguments =
                  fallback instanceof Closure closure
                          && !closure.routine().spreads()
                          && closure.routine().parameters().size() == 2
                      ? List.of(Val.NULL, failure)
                      : List.of(failure);
              return retries.recovering(
                  call.op().site(), () -> machine.host.apply(fallback, arguments, call.op()));
            }));
  }

  /** An outage may also throw a listed exception that the search does not try. */
  private static boolean takes(LibraryCall call, Failure failure) {
    Val filter = call.argument(0);
    List<Val> types =
        filter instanceof Val.Literal ? List.of(filter) : call.host().elements(filter);
    return failure.types().stream().map(Val.Literal::new).anyMatch(types::contains)
        || call.host().decide(Data.at(call.op().site()).and(failure), call.op().site(), true);
  }
}
