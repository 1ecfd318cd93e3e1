package dev.eoslint.analyzer.model;

/**
 * Positive evidence on how a {@link Flow} delivers records, in terms that all frameworks share.
 *
 * @param site the setting, annotation or call that shows it
 * @param text one sentence in the terms of the framework, without line numbers
 */
public record Claim(Fact fact, Site site, String text) {

  /** What can be claimed. */
  public sealed interface Fact permits Commit, Failure, Input, Confirmation {}

  /** When the offset of a record is committed. */
  public enum Commit implements Fact {
    /** In the Kafka transaction, or the checkpoint, that also commits the outputs. */
    IN_TRANSACTION,
    /** After the record has been processed. */
    AFTER_PROCESSING,
    /** Before the record is processed. */
    BEFORE_PROCESSING,
    /** Before or after, as with a timer that does not wait for the processing. */
    REGARDLESS_OF_PROCESSING
  }

  /** What becomes of a record whose processing throws. */
  public enum Failure implements Fact {
    /** It is delivered again, at once or after the consumer has stopped. */
    REDELIVERED,
    /** It is kept elsewhere, as in a dead-letter topic. */
    SET_ASIDE,
    /** It is tried several times and then dropped. Verdicts assume that one attempt succeeds. */
    RETRIED_THEN_SKIPPED,
    /** It is dropped. */
    SKIPPED
  }

  /** Which records are read. Only for a flow without a consumer whose settings would tell. */
  public enum Input implements Fact {
    /** Records of aborted transactions are not read, or the source is not Kafka. */
    COMMITTED,
    /** Records of aborted transactions are read too. */
    UNCOMMITTED
  }

  /** How an output is confirmed before its input counts as done. */
  public enum Confirmation implements Fact {
    /** It is part of the transaction that commits the input offset. */
    IN_TRANSACTION,
    /** It is acknowledged, or its own transaction commits, before the offset is committed. */
    AWAITED,
    /** The offset is committed whether or not the broker has it. */
    IGNORED
  }
}
