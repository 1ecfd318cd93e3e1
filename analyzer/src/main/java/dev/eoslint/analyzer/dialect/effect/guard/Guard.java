package dev.eoslint.analyzer.dialect.effect.guard;

import dev.eoslint.analyzer.model.Site;
import java.util.Optional;

/**
 * A branch on the result of a check that every path to some code has taken.
 *
 * @param taken whether the condition held
 * @param found whether the row was found or the claim succeeded; empty if the condition says more
 */
record Guard(Check check, Site condition, boolean taken, Optional<Boolean> found) {

  /** Whether the code runs for rows that exist, as after looking up the customer of an order. */
  boolean requiresRow() {
    return check.kind() == Check.Kind.LOOKUP && check.constant().isEmpty() && found.orElse(false);
  }
}
