package dev.eoslint.analyzer.dialect.effect.guard;

import java.util.Optional;

/** A write to a store, as far as it can change the result of a later check. */
public record Write(Store store, Kind kind, Optional<String> column) {

  /** What is written. */
  public enum Kind {
    /** A row is inserted or overwritten. */
    ROW,
    /** A row is inserted, and a second attempt violates a unique constraint. */
    UNIQUE_ROW,
    /** One column of a loaded row is overwritten. */
    COLUMN,
    /** A row is deleted. */
    DELETE
  }

  public static Write of(Store store, Kind kind) {
    return new Write(store, kind, Optional.empty());
  }

  boolean affects(Check check) {
    return store.mayBe(check.store())
        && (kind != Kind.COLUMN
            || column.equals(check.column())
            || check.kind() == Check.Kind.STATE_LOOKUP);
  }
}
