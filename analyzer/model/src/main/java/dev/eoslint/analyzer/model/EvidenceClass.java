package dev.eoslint.analyzer.model;

import java.util.Locale;

/**
 * What a finding rests on. How often each class is right decides its default severity. Of the
 * classes of one cause, the stronger comes first. Later releases may add more.
 */
@Api
public enum EvidenceClass {
  /** The commit comes before the work, or does not wait for its thread. */
  EARLY_COMMIT,
  /** Nothing waits for the result of a Kafka send. */
  UNCHECKED_SEND,
  /** An error handler or the framework's default drops the failed record. */
  ERROR_HANDLER,
  /** A handler does nothing about the failure of a known effect. */
  SWALLOWED_FAILURE,
  /** A handler ends a failure, and only a Kafka send is at stake. */
  SWALLOWED_SEND,
  /** A redelivery repeats a write to a database. */
  REPEATED_WRITE,
  /** A redelivery repeats a request or a message. */
  REPEATED_REQUEST,
  /** One operation writes to a database and sends. */
  DUAL_WRITE,
  /** Records seem to wait in memory. */
  BUFFER,
  /** A duplicate check, a lock or another condition decides on the work. */
  CONDITION,
  /** The code takes a precaution that may be enough. */
  PRECAUTION,
  /** It is not known what the failing or repeated call does. */
  UNKNOWN_CALL,
  /** No simulated failure confirms the harm. */
  UNCONFIRMED,
  /** The code seems to break the transaction protocol, but no run is proven to. */
  UNPROVEN,
  /** An old client has a weakness that a rare failure exposes. */
  OLD_CLIENT,
  /** An abort fails on a producer that has already failed for good. */
  FAILING_ABORT,
  /**
   * The way of a setting to its consumer is lost, and nothing in the application sets the right
   * value.
   */
  KEY_SEARCH,
  /**
   * The code need not fail or lose a record, and the warnings of its rule are not measured to be
   * reliable. A rule that lists this class gives it to each warning that has no other.
   */
  RISK;

  /** Returns its name in reports, such as {@code unchecked-send}. */
  @Api
  public String word() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }
}
