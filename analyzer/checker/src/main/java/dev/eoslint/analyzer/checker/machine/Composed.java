package dev.eoslint.analyzer.checker.machine;

import dev.eoslint.analyzer.checker.library.LibraryCall;
import dev.eoslint.analyzer.checker.library.Operands;
import dev.eoslint.analyzer.checker.value.Val;
import java.util.Optional;

/**
 * Simulates {@code negate}, {@code and}, {@code or} and {@code Predicate.not}, which combine the
 * program's predicates into a new one.
 */
final class Composed {
  private Composed() {}

  /** Returns the result of such a call; empty for any other. */
  static Optional<Val> predicate(LibraryCall call, Machine machine) {
    Val first =
        call.receiver() == null && call.type().equals("Predicate")
            ? call.argument(0)
            : call.receiver();
    if (!(first instanceof Closure || first instanceof Decorated)) {
      return Optional.empty();
    }
    return Optional.ofNullable(
        switch (call.method()) {
          case "negate", "not" ->
              new Decorated((given, op) -> Operands.not(machine.host.apply(first, given, op)));
          case "and", "or" ->
              new Decorated((given, op) -> {
                boolean holds =
                    machine.host.decide(
                        machine.host.apply(first, given, op), call.op().site(), true);
                return holds == call.method().equals("or")
                    ? Val.of(holds)
                    : machine.host.apply(call.argument(0), given, op);
              });
          case "test" -> machine.host.apply(first, call.arguments(), call.op());
          default -> null;
        });
  }
}
