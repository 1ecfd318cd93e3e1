package dev.eoslint.analyzer.dialect.effect.idempotency;

import dev.eoslint.analyzer.facts.Rejection;
import dev.eoslint.analyzer.model.Site;
import java.util.Optional;

/**
 * What the caller of a write notices when it runs again.
 *
 * @param answer what it returns
 * @param conflict the unique keys that can make it throw
 */
public record SecondRun(Answer answer, Optional<Conflict> conflict) {

  static final SecondRun UNNOTICED = new SecondRun(Answer.SAME, Optional.empty());

  /** What a count of rows says, provided that the keys are the same again. */
  public enum Answer {
    /** What it said at first, as for an upsert. */
    SAME,
    /** Whether the row exists, which the write does not change. */
    ROW_EXISTS,
    /** No row is inserted. */
    NOT_INSERTED,
    /** The first run has changed what the condition tests. */
    NOT_MATCHED
  }

  /** The unique keys that the description of a write does not list. */
  public enum OtherKey {
    /** There is none, or each has a new value in a retry. */
    NONE,
    /** The sources do not show whether there is one. */
    UNSEEN,
    /** One has the same value in a retry. */
    STABLE
  }

  /**
   * The violation of a unique key by the write at {@code site}.
   *
   * @param expected whether a handler around the write names such a violation
   * @param rejection what is thrown, and whether that dooms the database transaction
   */
  public record Conflict(Site site, OtherKey otherKey, boolean expected, Rejection rejection) {}
}
