package dev.eoslint.analyzer.engine.typestate;

import dev.eoslint.analyzer.engine.domain.Frame;
import dev.eoslint.analyzer.model.Site;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * A state in the usage protocol of an object, such as "in a transaction" for a producer; also
 * called a protocol state or status. Library models define their own, and say here how each reacts
 * to exceptions, tasks and unknown code. The abstract state holds for each object the set of
 * typestates that it can be in.
 */
public interface Typestate {

  /** Returns whether something must still happen to the object before it may be given up. */
  default boolean isUnfinished() {
    return false;
  }

  /** Returns whether every call on the object fails, so that a failure needs no new fault. */
  default boolean isBroken() {
    return false;
  }

  /** Returns whether a handler has closed the client after a fatal error. */
  default boolean isUnusable() {
    return false;
  }

  /**
   * Returns whether the code in {@code frame} is watched (interpreted in full, and never pruned)
   * while an object is in this state.
   */
  default boolean watches(Frame frame) {
    return isUnfinished();
  }

  /**
   * Returns whether it is the state of a client, which code keeps to use it again, and not of
   * something that passes by, such as the result of a call.
   */
  default boolean isOfClient() {
    return false;
  }

  /**
   * Returns the protocol state when an exception that was thrown in this one is caught.
   *
   * @param handler the handler
   */
  default Typestate whenCaught(Handler handler) {
    return this;
  }

  /** Returns the protocol state in a handler that is not known to be reachable from this state. */
  default Typestate whenPerhapsCaught(Handler handler) {
    return afterUnseenUse();
  }

  /** Returns the protocol state after a {@code throw} statement. */
  default Typestate whenThrown() {
    return this;
  }

  /**
   * Returns what the code that started a task can assume once the task has ended in this state;
   * empty if it keeps its own view.
   *
   * @param before the states that were possible when the task was started
   */
  default Optional<Typestate> afterTask(Set<Typestate> before) {
    return Optional.empty();
  }

  /** Returns the protocol state of an object that a call returns and the caller ignores. */
  default Typestate whenDiscarded() {
    return this;
  }

  /**
   * A handler that catches an exception.
   *
   * @param site the {@code catch}
   * @param exceptions qualified names of the types that it names
   * @param onlyReports whether it does no more than to write logs
   * @param protectedBlock the block whose exceptions it catches
   * @param singleCall the call of that block, if it makes just one, without arguments
   * @param leftOut the code that it leaves out for one element of a collection, when it goes on
   *     with the next one after nothing but a report
   * @param earlier qualified names of the types that the handlers before it name
   */
  record Handler(
      Site site,
      List<String> exceptions,
      boolean onlyReports,
      Site protectedBlock,
      Optional<Site> singleCall,
      Optional<Site> leftOut,
      Set<String> earlier) {

    /** Copies the types. */
    public Handler {
      exceptions = List.copyOf(exceptions);
      earlier = Set.copyOf(earlier);
    }

    /** Returns the first type that it names. */
    public String exception() {
      return exceptions.get(0);
    }
  }

  /**
   * Returns the protocol state after code may have branched on the failure that led to this state,
   * in a way that the interpreter cannot track.
   */
  default Typestate whenPerhapsToldApart() {
    return this;
  }

  /**
   * Returns the protocol state after code has tested the type of the exception that was caught in
   * it, whatever the answer was.
   */
  default Typestate whenTypeTested() {
    return this;
  }

  /** Returns the protocol state after code that is not seen could have used the object. */
  default Typestate afterUnseenUse() {
    return this;
  }

  /** Returns the protocol state after other methods of the owner of the object may have run. */
  default Typestate afterOtherMethods() {
    return this;
  }
}
