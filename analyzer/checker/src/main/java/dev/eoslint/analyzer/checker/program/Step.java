package dev.eoslint.analyzer.checker.program;

import dev.eoslint.analyzer.knowledge.library.DuplicateKeyFailure;
import dev.eoslint.analyzer.model.CallStep;
import dev.eoslint.analyzer.model.Site;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A call in a program that matters for the delivery of records, such as a poll, a send, a database
 * write or an offset commit. The model checker injects faults at steps and counts how often they
 * take effect. There is one for each source location and calling context.
 *
 * @param path the calls that lead to it
 * @param name class and method, for people
 * @param lazy whether it happens when something subscribes to the result of the call
 */
public record Step(Site site, List<CallStep> path, String name, boolean lazy, Action action) {
  @Override
  @SuppressWarnings("ReferenceEquality") // steps are keys in the inner loop of the search
  public boolean equals(Object other) {
    return this == other;
  }

  @Override
  public int hashCode() {
    return site.startLine() * 31 + site.endColumn();
  }

  /** Returns whether it does something with a record that must not be lost. */
  public boolean isWork() {
    return action instanceof Send
        || action instanceof Unseen
        || action == Marker.OBSERVE
        || action == Marker.BUFFERED_WRITE
        || (action instanceof Access access && access.repetition() != Repetition.READS);
  }

  /** Returns whether all that it means for delivery is that it can throw. */
  public boolean onlyFails() {
    return action instanceof Parse || action instanceof Throws;
  }

  public boolean mayHarmWhenRepeated() {
    return action instanceof Send
        || (action instanceof Unseen unseen && unseen.command())
        || (action instanceof Access access
            && (access.repetition() == Repetition.ADDS
                || access.repetition() == Repetition.UNDECIDED));
  }

  /** What a step does. */
  public sealed interface Action {}

  /** A call of the pipeline's consumer or transactional producer, or of its container. */
  public enum Client implements Action {
    OPEN,
    SUBSCRIBE,
    ASSIGN,
    UNSUBSCRIBE,
    POLL,
    /** A poll outside the poll loop, as one that waits for the assignment. */
    STRAY_POLL,
    /** A poll of another consumer in the same loop, whose records are another pipeline's. */
    OTHER_POLL,
    COMMIT,
    COMMIT_ASYNC,
    SEEK,
    SEEK_TO_BEGINNING,
    SEEK_TO_END,
    POSITION,
    COMMITTED,
    ASSIGNMENT,
    PARTITIONS_FOR,
    BEGINNING_OFFSETS,
    END_OFFSETS,
    PAUSE,
    RESUME,
    CLOSE,
    INIT_TRANSACTIONS,
    BEGIN,
    SEND_OFFSETS,
    COMMIT_TRANSACTION,
    ABORT,
    /** {@code flush()} or {@code close()} of any other producer. */
    FLUSH,
    /** {@code close()} of a transactional producer, which also aborts its open transaction. */
    CLOSE_TRANSACTIONAL,
    ACKNOWLEDGE,
    /** Tells the container that the record has failed. */
    REJECT,
    /** Has the container seek back to the record, without limit and past its error handler. */
    REDELIVER
  }

  /** Steps without operands of their own. */
  public enum Marker implements Action {
    /** Prints or logs, in a pipeline that does nothing else with its records. */
    OBSERVE,
    /** Gives its second argument to the next request as its idempotency key. */
    KEY,
    /** Writes to a file through a buffer, which a crash loses. */
    BUFFERED_WRITE,
    /** Flushes or closes such a file. */
    FLUSH_FILE
  }

  /** Reads a record's content, and throws {@code exception} for a malformed one. */
  public record Parse(String exception) implements Action {}

  /**
   * Can throw a checked exception, unless the run decides the condition that is its operand.
   *
   * @param exception its class and super classes
   * @param certain false for unseen code, which may declare none
   */
  public record Throws(List<String> exception, boolean certain) implements Action {}

  /**
   * Sends a record.
   *
   * @param topic for people; empty if it is not known
   * @param failsCommit whether its transaction cannot commit after it has thrown
   */
  public record Send(String topic, Binding binding, Completion completion, boolean failsCommit)
      implements Action {

    /** Creates a send that can throw and leave its transaction usable. */
    public Send(String topic, Binding binding, Completion completion) {
      this(topic, binding, completion, false);
    }
  }

  /** The transaction that a send takes part in. */
  public enum Binding {
    NONE,
    /** The one that the code has begun on its producer. */
    PRODUCER,
    /** The one that a framework holds open on the thread, or one of its own. */
    THREAD
  }

  /** How the caller learns the outcome of a send. */
  public enum Completion {
    /** From the future that it returns, or from a callback among its arguments. */
    FUTURE,
    /** The call waits, and throws. */
    BLOCKING,
    /** Not at all. */
    NEVER,
    /** The framework holds the input's offset back until the send has succeeded. */
    MANAGED,
    /**
     * As {@link #MANAGED}, and the record stays in a buffer until the call of the container
     * returns.
     */
    BEFORE_COMMIT
  }

  /**
   * Calls code that is not seen and may have an effect.
   *
   * @param command whether it gets record data and its result is dropped, so that it certainly has
   * @param failures the exceptions that an outage throws
   * @param rejections those with which it can refuse a record, however often that is delivered
   */
  public record Unseen(boolean command, List<String> failures, List<String> rejections)
      implements Action {}

  /**
   * Reads or changes a system outside Kafka.
   *
   * @param noun for people: {@code "the POST"}, {@code "the database write"}
   * @param relational whether it takes part in database transactions
   * @param database tells relational databases apart; empty for the default one
   * @param failures the exceptions that an outage throws
   * @param returnsStatus whether an error status is only returned, as by {@code HttpClient.send}
   * @param check what its result tells of a store
   * @param write how it changes what checks find
   * @param marksRollbackOnly whether its transaction can no longer commit once it has failed
   */
  public record Access(
      String noun,
      Repetition repetition,
      boolean relational,
      String database,
      List<String> failures,
      boolean returnsStatus,
      @Nullable Check check,
      @Nullable Write write,
      boolean marksRollbackOnly)
      implements Action {

    /** Creates an access whose failure leaves its transaction usable. */
    public Access(
        String noun,
        Repetition repetition,
        boolean relational,
        String database,
        List<String> failures,
        boolean returnsStatus,
        @Nullable Check check,
        @Nullable Write write) {
      this(
          noun,
          repetition,
          relational,
          database,
          failures,
          returnsStatus,
          check,
          write,
          /* marksRollbackOnly= */ false);
    }

    public Access returningStatus() {
      return new Access(
          noun, repetition, relational, database, failures, true, check, write, marksRollbackOnly);
    }
  }

  /** What a second execution of an access does. */
  public enum Repetition {
    READS,
    /** Nothing, by its nature or by a condition that it carries. */
    ABSORBED,
    /** Nothing, if it has the same key. */
    KEYED,
    /** It happens again, unless a check or a constraint stops it. */
    ADDS,
    UNDECIDED
  }

  /**
   * A result that differs once the record has been written to the store.
   *
   * @param store the same text for the checks and writes of one store
   * @param claims whether the call itself writes, and says if it was the first to do so
   * @param byState whether it selects by status, so that an update makes the row disappear
   * @param scalar whether the result is a boolean or a count, and so never {@code null}
   * @param column the one column that it reads; empty for a whole row
   * @param guards whether the processing writes what it reads, so that a condition on its result
   *     that cannot be computed is taken to go the other way for a repetition
   * @param marks the fields whose assignment changes what the code finds; empty if any write may
   * @param returned the column or entry whose value it returns; empty for any other result
   */
  public record Check(
      String store,
      boolean claims,
      boolean byState,
      boolean scalar,
      String column,
      boolean guards,
      Set<String> marks,
      String returned,
      Selection selection) {
    public Check(
        String store,
        boolean claims,
        boolean byState,
        boolean scalar,
        String column,
        boolean guards) {
      this(store, claims, byState, scalar, column, guards, Set.of(), "", Selection.UNKNOWN);
    }

    /** Returns whether the table or key space is known, and not only the kind of system. */
    public boolean hasNamedStore() {
      return !store.endsWith(":");
    }
  }

  /**
   * A change of a store.
   *
   * @param bySetter whether dirty checking makes it, so that it needs a loaded entity
   * @param ifDuplicate the classes of the exception that it throws for a duplicate key
   */
  public record Write(
      String store,
      Change change,
      boolean bySetter,
      WriteDetails details,
      List<String> ifDuplicate) {

    private static final List<String> OF_ANY_CLIENT = DuplicateKeyFailure.ofAnyClient();

    /** Creates a write whose client is not known. */
    public Write(String store, Change change, boolean bySetter, WriteDetails details) {
      this(store, change, bySetter, details, OF_ANY_CLIENT);
    }

    /** Creates a write that an explicit call makes, and not dirty checking. */
    public Write(String store, Change change) {
      this(store, change, /* bySetter= */ false, WriteDetails.NONE);
    }

    /** Returns the same write as another kind of change. */
    public Write as(Change other) {
      return new Write(store, other, bySetter, details, ifDuplicate);
    }

    public Write throwingIfDuplicate(List<String> classes) {
      return new Write(store, change, bySetter, details, classes);
    }
  }

  /** What a write does to the row of its record. */
  public enum Change {
    /** Inserts or overwrites it, or saves an entity with the fields that the code has set. */
    PUT,
    /** Inserts it, and throws a duplicate-key exception if it is there. */
    INSERT_UNIQUE,
    /** Changes columns of a row that is there. */
    UPDATE,
    /** Adds to a column, which leaves no trace of the record that a lookup could find. */
    AMOUNT,
    DELETE
  }
}
