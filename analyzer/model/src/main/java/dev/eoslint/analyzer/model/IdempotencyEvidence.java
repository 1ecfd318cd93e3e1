package dev.eoslint.analyzer.model;

import java.util.Optional;

/**
 * Something in the sources that guards an effect against repetition.
 *
 * @param site where it stands
 * @param description what it is, for messages, without final period
 * @param accepted whether it holds: a key that is random at each execution does not
 * @param domain the system that remembers, when it is a memory of its own; empty when the effect
 *     itself carries the evidence or when the system is not known
 * @param kind how it guards
 * @param grounds what a main check can pass on. Evidence that rests on a name, or on a value of
 *     unknown origin, is accepted without any
 * @param header the name of the HTTP header that holds a key
 * @param untracedKey whether it is an idempotency key that lacks grounds only because the origin of
 *     its value is not known
 */
public record IdempotencyEvidence(
    Site site,
    String description,
    boolean accepted,
    Optional<FailureDomain> domain,
    Kind kind,
    Optional<PassGrounds.OfCall> grounds,
    Optional<String> header,
    boolean untracedKey) {

  /** Creates evidence that gives no grounds. */
  public IdempotencyEvidence(
      Site site, String description, boolean accepted, Optional<FailureDomain> domain, Kind kind) {
    this(site, description, accepted, domain, kind, Optional.empty(), Optional.empty(), false);
  }

  /** Creates evidence that the effect itself carries. */
  public IdempotencyEvidence(Site site, String description, boolean accepted) {
    this(site, description, accepted, Optional.empty(), IdempotencyEvidence.Kind.OTHER);
  }

  /** Creates evidence of a kind that the effect itself carries. */
  public IdempotencyEvidence(Site site, String description, boolean accepted, Kind kind) {
    this(site, description, accepted, Optional.empty(), kind);
  }

  /** Returns the same evidence with these grounds. */
  public IdempotencyEvidence giving(PassGrounds.OfCall proven) {
    return new IdempotencyEvidence(
        site, description, accepted, domain, kind, Optional.of(proven), header, untracedKey);
  }

  /** Returns the same evidence, which is no longer enough for a main check to pass. */
  public IdempotencyEvidence withoutGrounds() {
    return new IdempotencyEvidence(
        site, description, accepted, domain, kind, Optional.empty(), header, untracedKey);
  }

  /** The ways to guard an effect. Later releases may add more. */
  public enum Kind {
    /** The request has an idempotency key, as in a header or a field of its body. */
    KEY,
    /** A lookup before the effect finds that the record was handled. */
    DUPLICATE_CHECK,
    /** The write tests a column that it changes, so a second one matches no row. */
    COLUMN_CONDITION,
    /** An insert fails for a duplicate, and so stops the code after it. */
    REJECTING_INSERT,
    /** The write violates a unique constraint, and that is caught. */
    CAUGHT_VIOLATION,
    OTHER,
    /**
     * Never accepted: the call at the site can fail after the effect, and the duplicate check then
     * lets the retry pass.
     */
    LATER_FAILURE,
    /**
     * Never accepted: a crash between the effect and the mark of its duplicate check repeats it.
     */
    LATE_MARK,
    /** The settings say that the call is safe to repeat. */
    DECLARED,
    /** A unique key other than the id stops a second row. */
    UNIQUE_COLUMN,
    /**
     * Never accepted: each retry fails on the effect, and so never completes the work at the site.
     */
    BLOCKED_WORK,
    /** Never accepted: no simulated redelivery was stopped by the duplicate check at the site. */
    UNCONFIRMED_CHECK,
    /** Never accepted: a retry fails on a unique key in spite of the handler at the site. */
    FUTILE_HANDLER,
    /** Never accepted: the write only updates, and the lookup at the site has found no row. */
    MISSING_ROW,
    /** Never accepted: the delete at the site runs only after the insert that it makes room for. */
    QUEUED_DELETE,
    /** Never accepted: a simulated redelivery has got past the condition at the site. */
    REFUTED_CHECK,
    /** The delete at the site removes the rows that an earlier attempt has inserted. */
    REPLACEMENT
  }
}
