package dev.eoslint.analyzer.model;

/** What the code around a finding must be like for a {@link Cure} to work. */
@Internal
public enum Precondition {
  /** A second bean of one name keeps the application from starting. */
  MANAGER_NAME_FREE("no bean is named transactionManager"),
  /** Two primary managers are as ambiguous as none. */
  NO_PRIMARY_MANAGER("no other transaction manager is primary"),
  /** A manager covers only the data source or entity manager factory that it is given. */
  ONE_DATABASE_TO_MANAGE("the application has one database"),
  /** An inbox covers one database, on which it opens its transaction. */
  WRITES_TO_ONE_DATABASE("the writes go to the primary database"),

  /** A write in a new transaction, or on a connection of its own, commits without the inbox. */
  WRITES_JOIN_TRANSACTION("the writes join the caller's transaction"),

  /** A transaction is bound to its thread, so it does not cover work that is handed to another. */
  WORK_ON_LISTENER_THREAD("the listener does its work on its own thread");

  /** What the analysis knows of a precondition in one place. */
  public enum Answer {
    HOLDS,
    FAILS,
    UNKNOWN
  }

  /** A precondition of one cure, with its answer from the class that knows. */
  public record Need(Precondition precondition, Answer answer) {}

  private final String clause;

  Precondition(String clause) {
    this.clause = clause;
  }

  /** Returns the words that follow "this assumes that" where the answer is unknown. */
  public String clause() {
    return clause;
  }

  public Need is(Answer answer) {
    return new Need(this, answer);
  }

  /** Returns this precondition with an answer that is certain. */
  public Need holdsIf(boolean holds) {
    return is(holds ? Answer.HOLDS : Answer.FAILS);
  }
}
