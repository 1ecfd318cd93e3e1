package dev.eoslint.analyzer.checker.library;

import dev.eoslint.analyzer.checker.value.Aggregate;
import dev.eoslint.analyzer.checker.value.Val;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The model checker's model of an {@code Iterator} over a simulated collection. */
final class Cursor implements Aggregate, Model {
  private final Sequence source;
  private int next;

  Cursor(Sequence source) {
    this.source = source;
  }

  @Override
  public List<Val> elements() {
    return source.elements().subList(Math.min(next, source.size()), source.size());
  }

  @Override
  public @Nullable Val answer(LibraryCall call) {
    return switch (call.method()) {
      case "hasNext" -> Val.of(next < source.size());
      case "next" -> next < source.size() ? source.get(next++) : Operands.opaque(call);
      case "remove" -> next > 0 && next <= source.size() ? source.removeAt(--next) : NULL;
      case "forEachRemaining" -> {
        while (next < source.size()) {
          Operands.applyTo(call, 0, source.get(next++));
        }
        yield NULL;
      }
      default -> null;
    };
  }
}
