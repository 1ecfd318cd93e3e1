package dev.eoslint.analyzer.checker;

import dev.eoslint.analyzer.checker.machine.CheckedCommit;
import dev.eoslint.analyzer.checker.program.Step;
import dev.eoslint.analyzer.model.Counterexample;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.model.TargetChoice;
import java.util.List;
import java.util.Optional;

/**
 * A loss or duplicate that the model checker reports: a send or write for a record never happens or
 * happens twice. It holds the cause, the source locations and the counterexample.
 *
 * @param site where the cause is
 * @param other a second place, as the cause says
 * @param doubt the condition on which the run rests and which may never have that outcome
 * @param ofFaults the choices of call targets that lead to the calls which fail in the run
 */
public record Violation(
    Cause cause,
    Step step,
    Site site,
    Site other,
    Optional<Site> doubt,
    Counterexample counterexample,
    Optional<CheckedCommit> checkedCommit,
    List<TargetChoice> ofFaults) {

  /** Creates a violation in which no checked exception has committed a transaction. */
  public Violation(
      Cause cause,
      Step step,
      Site site,
      Site other,
      Optional<Site> doubt,
      Counterexample counterexample) {
    this(cause, step, site, other, doubt, counterexample, Optional.empty(), List.of());
  }

  /**
   * Returns whether a guarded step is repeated without a crash, because the call at {@code other}
   * fails.
   */
  public boolean followsFailure() {
    return cause == Cause.MARKED_LATE && !other.equals(step.site());
  }

  public boolean isOfSend() {
    return step.action() instanceof Step.Send;
  }

  /** The mistake that makes the work get lost or happen twice. */
  public enum Cause {
    /** The commit at the site precedes the step. */
    EARLY_COMMIT,
    /** The commit precedes that of the database transaction that begins at {@code other}. */
    COMMIT_IN_DATABASE_TRANSACTION,
    /** The commit runs while a failure propagates. */
    COMMIT_AFTER_FAILURE,
    /**
     * The commit passes a record that the code never processes, as after the jump at {@code other}.
     */
    UNPROCESSED,
    /** The same, as the lock or permit at the site is refused. The commit is at {@code other}. */
    REFUSED,
    /** Nothing learns whether the send succeeds before the commit at {@code other}. */
    UNCONFIRMED_SEND,
    /** The commit at {@code other} does not wait for the task that starts at the site. */
    HAND_OFF,
    /** The same, where a later task commits. */
    OUT_OF_ORDER,
    /** The record is still in the collection that takes it at the site. */
    BUFFERED,
    /** The handler ends the failure of the call at {@code other}. */
    SWALLOWED,
    /** The same, and a Kafka transaction commits. */
    SWALLOWED_IN_TRANSACTION,
    /** The container's error handler drops the record. */
    DROPPED,
    /** The same, or it keeps the record, and the transaction commits part of the output. */
    HANDLED_IN_TRANSACTION,
    /** Code that runs when the retries are used up does not keep the record. */
    NOT_RECOVERED,
    /** The code retries and then goes on, which is an assumption of the verdict. */
    RETRIES_EXHAUSTED,
    IGNORED_STATUS,
    /** The poll at {@code other} goes on past the records of the aborted transaction. */
    NOT_REWOUND,
    /** The check at the site finds the mark of {@code other}, which precedes the work. */
    MARKED_EARLY,
    /** The call at the site meets the write at {@code other}, and each retry throws. */
    RETRY_THROWS,
    /** The same, and the retry publishes another outcome. */
    OTHER_OUTCOME,
    /** Different records, or parts of one, have the same key. */
    SHARED_KEY,
    /** The check lets only a repetition pass. */
    INVERTED_CHECK,
    /** A redelivery repeats the step. */
    REDELIVERED,
    /** The same, although a check stops the redelivery of a finished record. */
    MARKED_LATE,
    /** A retry repeats a send inside its transaction. */
    RETRIED_IN_TRANSACTION,
    /** A commit has timed out although it took effect, and its transaction is run again. */
    RECOMMITTED,
    /** A rebalance delivers records again that are still in the open transaction or its buffer. */
    REASSIGNED,
    /** A transaction commits output without the offset of its record. */
    OFFSET_LEFT_OUT,
    /** The seek at the site returns to records that are committed afterwards. */
    REPLAYED;

    /** Returns whether the work is never begun, although nothing has failed. */
    public boolean skips() {
      return this == UNPROCESSED || this == REFUSED;
    }

    /** Returns whether a retry goes another way because of what the first attempt has stored. */
    public boolean divertsRetry() {
      return this == MARKED_EARLY || this == RETRY_THROWS || this == OTHER_OUTCOME;
    }

    public boolean loses() {
      return switch (this) {
        case REDELIVERED,
            MARKED_LATE,
            RETRIED_IN_TRANSACTION,
            RECOMMITTED,
            REASSIGNED,
            OFFSET_LEFT_OUT,
            REPLAYED ->
            false;
        default -> true;
      };
    }
  }

  /**
   * Returns whether it loses or repeats a send in a way that the sender is to blame for. A caller
   * that tries again repeats the send, whatever the sender does.
   */
  public boolean harmsSendOfCaller() {
    return isOfSend()
        && (cause.loses() || (cause == Cause.RETRIED_IN_TRANSACTION && doubt.isEmpty()));
  }
}
