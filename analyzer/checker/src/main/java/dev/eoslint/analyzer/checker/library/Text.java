package dev.eoslint.analyzer.checker.library;

import dev.eoslint.analyzer.checker.value.Aggregate;
import dev.eoslint.analyzer.checker.value.Data;
import dev.eoslint.analyzer.checker.value.Val;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The model checker's model of a {@code StringBuilder}. It tracks which records' data has been
 * appended, not the characters, so that it can act as a buffer of records.
 */
final class Text implements Aggregate, Model {
  private final Data start;
  private final List<Val> pieces = new ArrayList<>();

  Text(Data start) {
    this.start = start;
  }

  @Override
  public List<Val> elements() {
    return List.copyOf(pieces);
  }

  @Override
  public Iterable<Val> parts() {
    List<Val> all = new ArrayList<>(pieces);
    all.add(start);
    return all;
  }

  @Override
  public @Nullable Val answer(LibraryCall call) {
    switch (call.method()) {
      case "append", "add", "insert" -> {
        Val piece = Data.of("piece", call.arguments());
        pieces.add(piece);
        call.host().stores(this, piece, call.op());
      }
      case "setLength", "delete" -> {
        if (Operands.number(call.argument(0), 1) == 0) {
          pieces.clear();
        }
      }
      case "length" -> {
        return Num.size(pieces.size());
      }
      case "isEmpty" -> {
        return Val.of(pieces.isEmpty());
      }
      case "toString" -> {
        return call.derived();
      }
      default -> {
        return null;
      }
    }
    return this;
  }
}
