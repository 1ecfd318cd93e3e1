package dev.eoslint.analyzer.checker.program;

import dev.eoslint.analyzer.model.Site;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Describes the framework that drives a pipeline's code, such as Spring Kafka's listener container:
 * how it passes records, when it commits their offsets, and what it does when the code throws. The
 * model checker simulates the framework from this description.
 *
 * @param site the listener, or the setting that decides on commits
 * @param transactional whether a Kafka transaction holds the sends and the offset
 * @param batch whether one call gets all records of a poll
 * @param awaitsResult whether a returned future or publisher is part of the processing
 * @param ordersAcknowledgments whether an offset is held back until all earlier ones are
 *     acknowledged
 * @param signature what the code is given and what becomes of its result
 * @param task present if the code is a sink task of Kafka Connect
 */
public record Container(
    Site site,
    Commit commit,
    boolean transactional,
    boolean batch,
    boolean awaitsResult,
    boolean ordersAcknowledgments,
    Failure failure,
    Signature signature,
    Optional<Task> task) {

  /**
   * A sink task. If the program has two roots, the first is asked to flush before each commit.
   *
   * @param choosesOffsets whether that returns the offsets to commit
   * @param mayDrain whether that may wait for a thread outside the program
   */
  public record Task(boolean choosesOffsets, boolean mayDrain) {}

  /**
   * The parameters and the result of the code.
   *
   * @param parameters those that get something other than the record, by their names
   * @param output the send of the result, if the framework passes that on
   * @param response the parameter through which a sender answers its caller, who waits for that
   */
  public record Signature(
      Map<String, Header> parameters, @Nullable Step output, Optional<String> response) {
    public static final Signature PLAIN = new Signature(Map.of(), null);

    public Signature(Map<String, Header> parameters, @Nullable Step output) {
      this(parameters, output, Optional.empty());
    }
  }

  /** The metadata of a record that a listener's parameter can get. */
  public enum Header {
    TOPIC,
    PARTITION,
    OFFSET
  }

  /** Returns whether it moves on past a record that keeps failing. */
  public boolean givesUp() {
    return failure.outcome() != Outcome.REDELIVERED;
  }

  /** Returns whether it can commit an offset before it calls the code. */
  public boolean commitsAhead() {
    return commit == Commit.BEFORE_CALL || commit == Commit.AT_ANY_TIME;
  }

  /** When the offset of a record is committed. */
  public enum Commit {
    BEFORE_CALL,
    /** Before or after the call, as a thread of the container gets to it. */
    AT_ANY_TIME,
    ON_RETURN,
    /** After the call, if the record has been acknowledged. */
    ON_ACKNOWLEDGMENT,
    /** During the acknowledgment. */
    IMMEDIATELY,
    /** There is no offset: a caller repeats an operation until it returns normally. */
    CALLER,
    /** There is no offset: a scheduler calls again and again. */
    SCHEDULE
  }

  /**
   * What becomes of a record whose call throws.
   *
   * @param site the error handler, or the listener if it has the default one
   * @param retries whether it is delivered again before {@code outcome} applies
   * @param insideTransaction whether the transaction commits what the failed call has sent
   * @param classifier the exceptions that are given up without a retry
   * @param dropsFailedResult where a failed future is only logged, past the error handler
   * @param readsIndex whether an exception can name the record of a batch that has failed
   * @param retriesCopies whether a retry gets a copy of the record, at another offset
   */
  public record Failure(
      Site site,
      boolean retries,
      Outcome outcome,
      boolean insideTransaction,
      Optional<Classifier> classifier,
      Optional<Site> dropsFailedResult,
      boolean readsIndex,
      boolean retriesCopies) {

    /** Creates a handler that treats all failures alike. */
    public Failure(Site site, boolean retries, Outcome outcome, boolean insideTransaction) {
      this(
          site,
          retries,
          outcome,
          insideTransaction,
          Optional.empty(),
          Optional.empty(),
          false,
          false);
    }
  }

  /**
   * Which exceptions are retried.
   *
   * @param retried the answer for a class and its subclasses, by its name in the program
   * @param outcome what becomes of a record whose exception is not retried
   */
  public record Classifier(
      Site site, Map<String, Boolean> retried, boolean byDefault, Outcome outcome) {

    /** Returns the answer for the closest of {@code types}, a class and its super classes. */
    public boolean retries(List<String> types) {
      return types.stream()
          .filter(retried::containsKey)
          .findFirst()
          .map(retried::get)
          .orElse(byDefault);
    }
  }

  /** What becomes of a record when no retry is left. */
  public enum Outcome {
    REDELIVERED,
    SET_ASIDE,
    SKIPPED
  }
}
