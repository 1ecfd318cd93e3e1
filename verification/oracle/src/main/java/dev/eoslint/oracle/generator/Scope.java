package dev.eoslint.oracle.generator;

import dev.eoslint.oracle.program.Sink;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;

/**
 * The place for which code is being composed.
 *
 * @param exit the statement that ends the work on this record, if nothing of it follows the place
 * @param unit where work can be left to be finished before the commit, if it is in sight
 */
record Scope(
    ClassDraft owner,
    Sink.Share share,
    Set<Scope.Within> within,
    Optional<String> exit,
    Optional<Unit> unit) {

  /** What surrounds a place. */
  enum Within {
    DATABASE_TRANSACTION,
    INBOX,
    RETRY,
    HANDLER,
    HELPER,
    TASK,
    /** A method whose {@code @Transactional} does not apply. */
    SELF_INVOCATION,
    /** A callback of a transaction that has committed but is still bound to the thread. */
    AFTER_COMMIT
  }

  static Scope of(ClassDraft owner, Unit unit) {
    return new Scope(owner, Sink.Share.ALL, Set.of(), Optional.empty(), Optional.of(unit));
  }

  boolean is(Within what) {
    return within.contains(what);
  }

  Scope in(Within what) {
    Set<Within> more = EnumSet.of(what);
    more.addAll(within);
    return new Scope(owner, share, more, exit, unit);
  }

  Scope outside(Within what) {
    Set<Within> fewer = new HashSet<>(within);
    fewer.remove(what);
    return new Scope(owner, share, fewer, exit, unit);
  }

  Scope only(Sink.Share events) {
    return new Scope(owner, events, within, exit, unit);
  }

  Scope exitingBy(String statement) {
    return new Scope(owner, share, within, Optional.of(statement), unit);
  }

  Scope withoutExit() {
    return new Scope(owner, share, within, Optional.empty(), unit);
  }

  Scope withoutUnit() {
    return new Scope(owner, share, within, exit, Optional.empty());
  }

  /** Returns the scope of the body of a method or lambda in a class. */
  Scope bodyIn(ClassDraft type) {
    return new Scope(type, share, within, Optional.of("return;"), Optional.empty());
  }
}
