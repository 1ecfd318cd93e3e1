package dev.eoslint.analyzer.checker.program;

import java.util.Optional;

/**
 * Whether the row of a record meets a condition after the writes for that record. Of several tests
 * that must all hold, the one with the earliest constant decides.
 */
public enum RowMatch {
  NO_LONGER,
  UNKNOWN,
  MATCHES,
  /** No write has changed what the condition tests. */
  AS_BEFORE;

  /** Returns the answer for a changed column, given whether its new value passes the test. */
  public static RowMatch of(Optional<Boolean> passes) {
    return passes.map(yes -> yes ? MATCHES : NO_LONGER).orElse(UNKNOWN);
  }
}
