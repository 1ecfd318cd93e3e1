package dev.eoslint.analyzer.checker.library;

import dev.eoslint.analyzer.checker.value.Val;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The model checker's model of a caching supplier, such as that of Guava's {@code
 * Suppliers.memoize}. It calls its function once and then returns the same value.
 */
final class Memoized implements Model, Val.Composite {
  private final Val function;
  private @Nullable Val value;

  Memoized(Val function) {
    this.function = function;
  }

  @Override
  public Iterable<Val> parts() {
    return List.of(value == null ? function : value);
  }

  @Override
  public @Nullable Val answer(LibraryCall call) {
    if (!call.method().equals("get") && !call.method().equals("obtain")) {
      return null;
    }
    if (value == null) {
      value = call.host().apply(function, List.of(), call.op());
    }
    return value;
  }
}
