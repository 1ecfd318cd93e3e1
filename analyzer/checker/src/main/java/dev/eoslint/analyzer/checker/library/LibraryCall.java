package dev.eoslint.analyzer.checker.library;

import dev.eoslint.analyzer.checker.program.Op;
import dev.eoslint.analyzer.checker.value.Data;
import dev.eoslint.analyzer.checker.value.Val;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A library call in a simulated run, with its receiver and arguments already evaluated. It is the
 * input of every library model.
 *
 * @param receiver {@code null} for a static method or a constructor
 */
public record LibraryCall(Op.Call op, @Nullable Val receiver, List<Val> arguments, Host host) {
  public String method() {
    return op.method();
  }

  /** Returns the simple name of the type; empty if it is not known. */
  public String type() {
    return op.simpleType();
  }

  /** Returns an argument; {@link Val#NULL} if there is none. */
  public Val argument(int index) {
    return index < arguments.size() ? arguments.get(index) : Val.NULL;
  }

  /** Returns a result of which only is known that all operands flow into it. */
  public Data derived() {
    Data ofArguments = Data.of(op.method(), arguments);
    return receiver == null ? ofArguments : ofArguments.and(receiver);
  }
}
