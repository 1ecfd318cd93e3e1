package dev.eoslint.analyzer.checker.library;

import dev.eoslint.analyzer.checker.value.Val;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The model checker's model of a {@code Map.Entry}.
 *
 * @param owner the map that {@code setValue} changes
 */
record Entry(Val key, Val value, @Nullable Table owner) implements Model, Val.Composite {
  @Override
  public Iterable<Val> parts() {
    return List.of(key, value);
  }

  @Override
  public @Nullable Val answer(LibraryCall call) {
    return switch (call.method()) {
      case "getKey" -> key;
      case "getValue" -> value;
      case "setValue" -> owner == null ? value : owner.put(key, call.argument(0));
      default -> null;
    };
  }
}
