package dev.eoslint.analyzer.dialect.effect.guard;

import dev.eoslint.analyzer.knowledge.names.LibraryName;
import dev.eoslint.analyzer.model.Site;
import java.util.Optional;

/**
 * A branch on the result of a check that every path to some code has taken.
 *
 * @param taken whether the condition held
 * @param found whether the row was found or the claim succeeded; empty if the condition says more
 */
record Guard(Check check, Site condition, boolean taken, Optional<Boolean> found) {

  /**
   * Returns whether it tests for a row or one of its fields, and not for just anything of a result.
   * Where the first of many rows is found, a retry finds the next.
   */
  boolean asksForMark() {
    return (found.isPresent()
            || LibraryName.EXISTENCE_QUERY.matches(check.call())
            || check.column().isPresent()
            || check.kind() != Check.Kind.LOOKUP)
        && !(found.orElse(false) && LibraryName.LIMITING_FINDER.matches(check.call()));
  }

  /**
   * Returns whether a lookup by status may have found no row here. It may then miss a new row too.
   */
  boolean missesState() {
    return check.kind() == Check.Kind.STATE_LOOKUP
        && check.column().isEmpty()
        && !found.orElse(false);
  }

  /** Whether the code runs for rows that exist, as after looking up the customer of an order. */
  boolean requiresRow() {
    return check.kind() == Check.Kind.LOOKUP && check.constant().isEmpty() && found.orElse(false);
  }
}
