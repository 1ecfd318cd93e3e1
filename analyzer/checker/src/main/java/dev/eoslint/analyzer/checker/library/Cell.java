package dev.eoslint.analyzer.checker.library;

import dev.eoslint.analyzer.checker.value.Val;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The model checker's model of an atomic variable, such as an {@code AtomicBoolean} or {@code
 * AtomicLong}. It holds one value and simulates calls such as {@code set} and {@code
 * compareAndSet}.
 */
public final class Cell implements Model, Val.Composite {
  private Val value;

  private Cell(Val value) {
    this.value = value;
  }

  static @Nullable Val create(LibraryCall call) {
    if (!call.method().equals("<init>")) {
      return null;
    }
    Val zero =
        call.type().equals("AtomicBoolean")
            ? FALSE
            : call.type().equals("AtomicReference") ? NULL : Num.constant(0);
    return new Cell(call.arguments().isEmpty() ? zero : call.argument(0));
  }

  public Val get() {
    return value;
  }

  public void set(Val other) {
    value = other;
  }

  @Override
  public Iterable<Val> parts() {
    return List.of(value);
  }

  @Override
  public @Nullable Val answer(LibraryCall call) {
    Val before = value;
    switch (call.method()) {
      case "get", "getAcquire", "getPlain", "intValue", "longValue", "sum" -> {}
      case "set", "lazySet", "setRelease", "getAndSet" -> value = call.argument(0);
      case "reset" -> value = Num.constant(0);
      // A count that is shared between threads is one of records.
      case "incrementAndGet", "getAndIncrement", "increment" ->
          value = Operands.operate(call, "+", before, Num.size(1));
      case "decrementAndGet", "getAndDecrement", "decrement" ->
          value = Operands.operate(call, "-", before, Num.size(1));
      case "addAndGet", "getAndAdd", "add" ->
          value = Operands.operate(call, "+", before, call.argument(0));
      case "updateAndGet", "getAndUpdate" -> value = Operands.apply(call, 0, before);
      case "accumulateAndGet", "getAndAccumulate" ->
          value = Operands.apply(call, 1, before, call.argument(0));
      case "compareAndSet", "weakCompareAndSet" -> {
        boolean same =
            before.equals(call.argument(0))
                || Operands.holds(call, Operands.operate(call, "==", before, call.argument(0)));
        value = same ? call.argument(1) : before;
        return Val.of(same);
      }
      default -> {
        return null;
      }
    }
    return call.method().startsWith("getAnd") ? before : value;
  }
}
