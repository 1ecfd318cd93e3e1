package dev.eoslint.analyzer.facts;

import java.util.Set;

/**
 * How a client and its store reject a duplicate key.
 *
 * @param missedBy simple names of exceptions that stand for a duplicate elsewhere, and whose
 *     handlers do not catch this one
 */
public record Rejection(Set<String> missedBy, Aftermath aftermath) {

  /** Any handler for a duplicate ends the failure. */
  public static final Rejection PLAIN = new Rejection(Set.of(), Aftermath.NONE);

  /** What becomes of an open database transaction, even if the exception is caught. */
  public enum Aftermath {
    NONE,
    /** Each further statement fails, as in PostgreSQL. The commit only rolls back. */
    REFUSES_STATEMENTS,
    /** The commit throws. */
    ROLLBACK_ONLY
  }
}
