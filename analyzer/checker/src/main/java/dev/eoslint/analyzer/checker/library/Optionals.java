package dev.eoslint.analyzer.checker.library;

import dev.eoslint.analyzer.checker.value.Data;
import dev.eoslint.analyzer.checker.value.Failure;
import dev.eoslint.analyzer.checker.value.Thrown;
import dev.eoslint.analyzer.checker.value.Val;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Simulates the methods of {@code Optional} for the model checker, on a value that is known to be
 * present or empty.
 */
final class Optionals {
  private Optionals() {}

  static @Nullable Val create(LibraryCall call) {
    return switch (call.method()) {
      case "of", "empty" -> Sequence.optional(call.argument(0));
      // Data may be null, so it stands for its own Optional until the program asks.
      case "ofNullable" ->
          call.argument(0) instanceof Data data ? data : Sequence.optional(call.argument(0));
      default -> null;
    };
  }

  static @Nullable Val call(Val content, boolean present, LibraryCall call) {
    Val self = Sequence.optional(present ? content : Val.NULL);
    return switch (call.method()) {
      case "isPresent" -> Val.of(present);
      case "isEmpty" -> Val.of(!present);
      case "get", "getAsLong", "getAsInt", "orElseThrow" -> {
        if (!present) {
          throw new Thrown(
              call.arguments().isEmpty()
                  ? Failure.of("NoSuchElementException")
                  : Operands.failure(Operands.apply(call, 0)));
        }
        yield content;
      }
      case "orElse" -> present ? content : call.argument(0);
      case "orElseGet" -> present ? content : Operands.apply(call, 0);
      case "or" -> present ? self : Operands.apply(call, 0);
      case "ifPresent" -> present ? Operands.apply(call, 0, content) : Val.NULL;
      case "ifPresentOrElse" ->
          present ? Operands.apply(call, 0, content) : Operands.apply(call, 1);
      case "map" -> present ? Sequence.optional(Operands.apply(call, 0, content)) : self;
      case "flatMap" -> present ? Operands.apply(call, 0, content) : self;
      case "filter" ->
          present && Operands.holds(call, Operands.apply(call, 0, content))
              ? self
              : Sequence.optional(Val.NULL);
      case "stream" -> Sequence.stream(present ? List.of(content) : List.of());
      default -> null;
    };
  }
}
