package dev.eoslint.analyzer.model;

import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What the code around a finding must be like for a {@link CandidateFix} to work. */
public enum Precondition {
  /** A second bean of one name keeps the application from starting. */
  MANAGER_NAME_FREE("no bean is named transactionManager"),
  /** Two primary managers are as ambiguous as none. */
  NO_PRIMARY_MANAGER("no other transaction manager is primary"),
  /** A manager covers only the data source or entity manager factory that it is given. */
  ONE_DATABASE_TO_MANAGE("the application has one database"),
  /** An inbox covers one database, on which it opens its transaction. */
  WRITES_TO_ONE_DATABASE("the writes go to the primary database"),

  /** An inbox must cover each write, and change neither when nor whether it commits. */
  WORK_STAYS_THE_SAME("the writes commit as before"),

  /** One write for a whole batch has no id, since a retry can get another batch. */
  WORK_OF_ONE_RECORD("the writes are for one record"),

  /** A transaction is bound to its thread, so it does not cover work that is handed to another. */
  WORK_ON_LISTENER_THREAD("the listener does its work on its own thread"),

  /** An after-rollback processor cannot tell which record of a batch has failed. */
  SINGLE_RECORDS("the listener gets no batches"),

  /** Only a transactional template can send the offset of a dead letter. */
  TEMPLATE_ON_CONTAINER_FACTORY("the template is transactional"),

  TEMPLATE_REACHES_BROKERS("the template reaches the brokers"),

  /** A dead letter holds the deserialized key and value. If it fails, its record is retried. */
  TEMPLATE_SERIALIZES_INPUT("the serializers fit the input"),

  /** Spring Boot does not start with two of them. */
  NO_CONTAINER_CUSTOMIZER("there is no other ContainerCustomizer"),

  /** The body of a lambda without a result cannot be a conditional expression. */
  SEND_CAN_BE_CONDITIONAL("a condition can replace the send"),

  /** The id is a string, and a reactive repository answers with a publisher. */
  REPOSITORY_FINDS_BY_STRING("the repository's ids are strings"),

  /** No transaction spans two clusters. */
  ONE_CLUSTER("both clients use one cluster");

  /** What the analysis knows of a precondition in one place. */
  public enum Answer {
    HOLDS,
    FAILS,
    UNKNOWN;

    /** Returns the answer to whether all of several conditions hold. */
    public static Answer ofAll(Stream<Answer> answers) {
      Set<Answer> given = answers.collect(Collectors.toSet());
      if (given.contains(FAILS)) {
        return FAILS;
      }
      return given.contains(UNKNOWN) ? UNKNOWN : HOLDS;
    }
  }

  /** A precondition of one candidate fix, with its answer from the class that knows. */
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
