package dev.eoslint.analyzer.model;

import java.util.List;
import java.util.Optional;

/**
 * The names and clients of a flow's own code, from which its fixes are written as code.
 *
 * @param record the variable with the position of the record, in the method that receives it
 * @param database the relational database that the flow uses; empty if none is seen
 * @param calls its effects that are not safe to repeat by themselves
 * @param missingInbox the inbox class that its code uses already, if that is not written yet
 */
public record FixContext(
    Optional<RecordVariable> record,
    Optional<Database> database,
    List<Call> calls,
    Optional<InboxClass> missingInbox) {
  public static final FixContext NONE =
      new FixContext(Optional.empty(), Optional.empty(), List.of(), Optional.empty());

  /**
   * A variable that holds the record or its metadata.
   *
   * @param exists whether the code has it, or must add it as a parameter
   */
  public record RecordVariable(String name, boolean exists) {
    /** Returns an expression for what identifies a retry, also after a topic is created anew. */
    public static String positionOf(String record) {
      return "%1$s.topic() + \"-\" + %1$s.partition() + \"-\" + %1$s.offset() + \"@\" + %1$s.timestamp()"
          .formatted(record);
    }
  }

  /** The SQL dialects whose differences matter. */
  public enum SqlDialect {
    POSTGRESQL,
    MYSQL,
    OTHER
  }

  /**
   * A relational database.
   *
   * @param inTransaction whether the whole receiving method runs in a transaction of the database
   * @param inbox empty if the listener is none of Spring's, or Spring manages no transaction there
   */
  public record Database(boolean inTransaction, Optional<InboxCall> inbox) {}

  /**
   * An effect, on one way to it.
   *
   * @param record the variable with the position of the record, if the method of the call has one
   * @param receiver the variable at the start of its chain of calls
   * @param argument its first argument, if that is a variable
   * @param inLoop whether a loop makes it several times for one record
   * @param inTask whether a task makes it to which the flow hands its records
   * @param expires whether it saves an object with a time to live
   * @param mappedBySpring whether it calls an interface whose requests Spring's annotations
   *     describe
   * @param findsByString whether it calls a blocking repository whose ids are strings
   */
  public record Call(
      Effect effect,
      Optional<String> record,
      Optional<String> receiver,
      Optional<String> argument,
      boolean inLoop,
      boolean inTask,
      boolean expires,
      boolean mappedBySpring,
      Precondition.Answer findsByString) {}
}
