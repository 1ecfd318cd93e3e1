package dev.eoslint.analyzer.engine.record;

import dev.eoslint.analyzer.symbols.TypeSymbol.FieldSymbol;
import java.util.Optional;

/**
 * An entry of a {@link Recording} for the reads of a field at one source location in one calling
 * context: which field it was, and its value if that was always the same constant.
 */
public final class Read {
  private final Optional<FieldSymbol> field;
  private Optional<String> constant;

  Read(Optional<FieldSymbol> field, Optional<String> constant) {
    this.field = field;
    this.constant = constant;
  }

  /** Returns the field that was selected from an object; names alone are found without a log. */
  public Optional<FieldSymbol> field() {
    return field;
  }

  /** Returns the text of the value that it had each time. */
  public Optional<String> constant() {
    return constant;
  }

  void saw(Optional<String> text) {
    if (!constant.equals(text)) {
      constant = Optional.empty();
    }
  }

  Read withoutConstant() {
    return new Read(field, Optional.empty());
  }
}
