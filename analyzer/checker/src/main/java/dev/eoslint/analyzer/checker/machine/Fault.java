package dev.eoslint.analyzer.checker.machine;

import dev.eoslint.analyzer.checker.program.Step;
import dev.eoslint.analyzer.model.Site;
import org.jspecify.annotations.Nullable;

/**
 * One fault that the model checker can inject into a run, such as a call that throws, a send that
 * fails later, or a rebalance.
 *
 * @param step the call that fails; {@code null} for a fault that is not a call's
 * @param records the set of records that the call is for
 * @param detail the exception of a call, or else where the fault strikes
 */
public record Fault(Kind kind, @Nullable Step step, int records, String detail) {
  /**
   * What goes wrong, in the order in which the search tries it. A crash is not listed, because
   * every state of every run is tried with one.
   */
  public enum Kind {
    /** The send is accepted, and its future and callback learn later that it has failed. */
    FAILS_LATER,
    THROWS,
    ERROR_STATUS,
    THROWS_AFTER_EFFECT,
    /** The call throws until the code gives up. */
    OUTAGE,
    /** The record cannot be parsed, however often it is delivered. */
    MALFORMED,
    /** A task of a pool takes so long that only a wait for it sees it end. */
    STALLS,
    /** A wait with a time limit ends before what it waits for. */
    TIMES_OUT,
    /** The group has not committed yet when the code asks where to go back to. */
    NEW_GROUP,
    SHUTDOWN,
    WAKEUP,
    REBALANCE,
    /** A task throws at its end. No run offers it: it stands for all failures of a task's calls. */
    TASK_THROWS
  }

  /** Returns the fault that fails the first task to end of those that start at {@code start}. */
  public static Fault ofTask(Site start) {
    return new Fault(Kind.TASK_THROWS, null, 0, start.toString());
  }

  public boolean isOfDatabaseCommit() {
    return step == null && (kind == Kind.THROWS || kind == Kind.OUTAGE);
  }

  /** Returns whether a call fails once with an exception, and has had no effect. */
  public boolean failsWithoutEffect() {
    return kind == Kind.FAILS_LATER || kind == Kind.THROWS;
  }

  /** Returns whether the call is a send or a write, or unseen code that may be one. */
  boolean isOfWork() {
    return step != null && (step.isWork() || step.action() instanceof Step.Unseen);
  }

  public boolean isGuess() {
    return step != null && step.action() instanceof Step.Unseen call && !call.command();
  }

  /** Returns whether the call changes nothing, as a lookup or a connection does. */
  public boolean isOfRead() {
    return step != null && step.action() instanceof Step.Access && !step.isWork();
  }

  public boolean interrupts() {
    return kind == Kind.SHUTDOWN || kind == Kind.WAKEUP || kind == Kind.REBALANCE;
  }

  public Fault asOutage() {
    return new Fault(Kind.OUTAGE, step, records, detail);
  }
}
