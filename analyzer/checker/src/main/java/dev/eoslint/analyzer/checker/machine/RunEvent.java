package dev.eoslint.analyzer.checker.machine;

import dev.eoslint.analyzer.checker.program.Step;
import dev.eoslint.analyzer.model.Site;
import org.jspecify.annotations.Nullable;

/**
 * One entry in the trace of a simulated {@link Run}, such as the delivery of a record, a write that
 * becomes durable, a failure or an offset commit.
 *
 * @param records the set of records that it concerns
 * @param other a second place, as the kind says
 */
public record RunEvent(
    Kind kind, Site site, int records, @Nullable Step step, Detail detail, @Nullable Site other) {
  /** The type of an event. */
  public enum Kind {
    DELIVERED,
    /** A step is called, and is not durable yet. */
    STARTED,
    /** A step becomes durable, at {@code other}. */
    DONE,
    FAILED,
    /** A handler begins. */
    CAUGHT,
    /** A handler ends without an exception. */
    HANDLED,
    /** An exception ends a task, and stays in its future. */
    TASK_FAILED,
    /** The code is told of a failed send or task. */
    NOTICED,
    /** The committed offset moves past the records. */
    PASSED,
    /** A transaction with work for the records is rolled back. */
    ABORTED,
    SOUGHT,
    /** A check finds what the write at {@code other} has left. */
    FOUND,
    /** A collection in memory takes the records. */
    HELD,
    SPAWNED,
    /** A jump leaves a loop over records, or skips one. */
    LEFT,
    /** The code takes the branch for a lock or permit that it has not got. */
    REFUSED,
    /** A request for one of many elements of a record has the idempotency key of all of them. */
    KEY_SHARED,
    SET_ASIDE,
    TIMED_OUT,
    STOPPED,
    REBALANCED,
    CRASHED,
    ENDED
  }

  /** The circumstances of an event, such as the kind of transaction that it is in. */
  public enum Detail {
    NONE,
    IN_KAFKA_TRANSACTION,
    IN_DATABASE_TRANSACTION,
    IN_BATCH,
    IN_HANDLER,
    /** The failure is reported by a future, a callback or a status, not by an exception. */
    QUIETLY,
    /** A wait for the result throws the failure. */
    BY_WAITING,
    AFTER_EFFECT,
    AUTOMATICALLY,
    ON_CLOSE,
    BY_CONTAINER,
    BY_RECOVERER,
    AROUND_LOOP,
    /** No step has failed in the {@code try}, so the code has thrown for a reason of its own. */
    WITHOUT_FAILURE,
    BY_OTHER_RECORD,
    /** What the check finds is that its entry is gone. */
    REMOVED,
    /** The task has ended normally before any offset was committed, so it leaves no work undone. */
    IN_TIME,
    /** The outcome of the condition is assumed. */
    GUESSED,
    /** Code outside the program takes the records out of the collection. */
    DRAINED
  }

  public boolean concerns(int set) {
    return (records & set) != 0;
  }
}
