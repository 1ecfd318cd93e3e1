package dev.eoslint.analyzer.dialect.effect.guard;

import dev.eoslint.analyzer.dialect.effect.idempotency.IdempotencyNames;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * A write to a store, as far as it can change the result of a later check.
 *
 * @param constant the new value of {@code column}, if it is a constant
 * @param assigned the columns that an UPDATE statement sets; empty for other writes
 */
public record Write(
    Store store,
    Kind kind,
    Optional<String> column,
    Optional<String> constant,
    Set<String> assigned) {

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

  /**
   * Returns whether a retry may take the other branch of {@code guard}. Unlike {@link
   * #reverses(Guard)}, it also holds if the new value of a tested column is not known.
   */
  boolean mayReverse(Guard guard) {
    Check check = guard.check();
    if (!store.is(check.store()) || !affects(check)) {
      return false;
    }
    boolean ofColumn = check.column().isPresent();
    return switch (kind) {
      case DELETE -> guard.findsRow();
      case ROW, UNIQUE_ROW ->
          ofColumn ? !assigned.isEmpty() : assigned.isEmpty() && !guard.found().orElse(true);
      case COLUMN ->
          ofColumn
              ? constant.isEmpty() || check.constant().isEmpty() || reverses(guard)
              : guard.findsRow();
    };
  }

  /**
   * Returns whether it saves a copy of the row whose status {@code guard} has tested. The fields of
   * such a copy are not told apart, so any of them may have changed.
   *
   * @param all the branches that lead to the write
   */
  boolean mayOverwrite(Guard guard, List<Guard> all) {
    Check check = guard.check();
    return kind == Kind.ROW
        && assigned.isEmpty()
        && store.is(check.store())
        && check.column().map(IdempotencyNames::isStatus).orElse(guard.found().isEmpty())
        && all.stream()
            .noneMatch(
                other ->
                    other.check().readsSameRowAs(check)
                        && other.check().column().isEmpty()
                        && !other.found().orElse(true));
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
