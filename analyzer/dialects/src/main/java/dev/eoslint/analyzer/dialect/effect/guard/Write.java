package dev.eoslint.analyzer.dialect.effect.guard;

import dev.eoslint.analyzer.checker.program.WriteDetails;
import java.util.Optional;
import java.util.Set;

/**
 * A write to a store, as far as it can change the result of a later check.
 *
 * @param constant the new value of {@code column}, if it is a constant
 * @param assigned the columns that an UPDATE statement sets; empty for other writes
 * @param details what the model checker needs besides
 */
public record Write(
    Store store,
    Kind kind,
    Optional<String> column,
    Optional<String> constant,
    Set<String> assigned,
    WriteDetails details) {

  public Write(
      Store store,
      Kind kind,
      Optional<String> column,
      Optional<String> constant,
      Set<String> assigned) {
    this(store, kind, column, constant, assigned, WriteDetails.NONE);
  }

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
    return new Write(store, kind, Optional.empty(), Optional.empty(), Set.of());
  }

  public Write with(WriteDetails others) {
    return new Write(store, kind, column, constant, assigned, others);
  }

  /** Returns whether this write can change what {@code check} finds. */
  public boolean affects(Check check) {
    if (!store.mayBe(check.store())) {
      return false;
    }
    return kind == Kind.COLUMN
        ? column.equals(check.column()) || column.filter(check::selectsBy).isPresent()
        : reaches(check);
  }

  /** Returns whether, after this write, a retry takes the other branch of {@code guard}. */
  boolean reverses(Guard guard) {
    Check check = guard.check();
    return store.is(check.store())
        && switch (kind) {
          case ROW, UNIQUE_ROW ->
              check.constant().isEmpty()
                  && guard.found().map(found -> !found).orElseGet(store::isNamedLikeInbox);
          case COLUMN ->
              column.equals(check.column())
                  && constant.filter(value -> reverses(guard, value)).isPresent();
          case DELETE -> false;
        };
  }

  /** Code that tests a flag and then sets it has no reason to set the value that it found. */
  private static boolean reverses(Guard guard, String value) {
    return guard
        .check()
        .constant()
        .flatMap(compared -> guard.found().map(equal -> equal != compared.equals(value)))
        .orElse(value.equals("true") || value.equals("false"));
  }

  /** An update makes no row appear, so a lookup only sees the columns that it sets. */
  private boolean reaches(Check check) {
    return assigned.isEmpty()
        || (check.kind() != Check.Kind.LOOKUP && check.kind() != Check.Kind.STATE_LOOKUP)
        || assigned.stream().anyMatch(check::selectsBy)
        || check
            .column()
            .map(Store::normalised)
            .filter(read -> assigned.stream().map(Store::normalised).anyMatch(read::equals))
            .isPresent();
  }
}
