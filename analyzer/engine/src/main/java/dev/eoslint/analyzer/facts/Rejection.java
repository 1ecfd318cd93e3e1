package dev.eoslint.analyzer.facts;

import dev.eoslint.analyzer.knowledge.library.DuplicateKeyFailure;
import java.util.List;

/**
 * How a client and its store reject a duplicate key.
 *
 * @param caughtAs the classes whose handlers catch the exception, as {@code Exceptions} names them
 */
public record Rejection(List<String> caughtAs, Aftermath aftermath) {

  /** Any handler for a duplicate ends the failure. */
  public static final Rejection PLAIN =
      new Rejection(DuplicateKeyFailure.ofAnyClient(), Aftermath.NONE);

  /** What becomes of an open database transaction, even if the exception is caught. */
  public enum Aftermath {
    NONE,
    /** Each further statement fails, as in PostgreSQL. The commit only rolls back. */
    REFUSES_STATEMENTS,
    /** The commit throws. */
    ROLLBACK_ONLY
  }
}
