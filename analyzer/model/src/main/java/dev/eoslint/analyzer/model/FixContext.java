package dev.eoslint.analyzer.model;

import java.util.List;
import java.util.Optional;

/**
 * The names and clients of a flow's own code, from which its fixes are written as code.
 *
 * @param eventId the id of the record, in the method that receives it
 * @param database how that method can reach the relational database; empty if none is seen
 * @param calls its effects that are not safe to repeat by themselves
 */
@Internal
public record FixContext(Optional<EventId> eventId, Optional<Database> database, List<Call> calls) {
  public static final FixContext NONE =
      new FixContext(Optional.empty(), Optional.empty(), List.of());

  /**
   * What identifies a record.
   *
   * @param code an expression with the user's variables
   * @param isOffset whether it is the record's position, for want of an id in the event
   */
  public record EventId(String code, boolean isOffset) {}

  /** The SQL dialects that have a statement for inserting a row unless it exists. */
  public enum SqlDialect {
    POSTGRESQL,
    MYSQL,
    OTHER
  }

  /** The clients for which there is code. */
  public enum SqlClient {
    JDBC_TEMPLATE,
    JDBC_CLIENT,
    JOOQ,
    ENTITY_MANAGER,
    OTHER
  }

  /**
   * A relational database.
   *
   * @param field the field that holds the client; empty if one has to be injected
   * @param inTransaction whether the whole receiving method runs in a transaction of the database
   * @param manager the Spring bean that can open one there
   */
  public record Database(
      SqlDialect dialect,
      SqlClient client,
      Optional<String> field,
      boolean inTransaction,
      Optional<Manager> manager) {}

  /**
   * The transaction manager of a database.
   *
   * @param exists whether the project or Spring Boot declares it. Boot's own for plain JDBC gives
   *     way to Kafka's
   */
  public record Manager(String bean, boolean exists) {}

  /**
   * An effect, on one way to it.
   *
   * @param eventId an expression for the id of the record, in the method of the call
   * @param receiver the variable at the start of its chain of calls
   * @param argument its first argument, if that is a variable
   * @param inLoop whether a loop makes it several times for one record
   * @param expires whether it saves an object with a time to live
   * @param mappedBySpring whether it calls an interface whose requests Spring's annotations
   *     describe
   */
  public record Call(
      Effect effect,
      Optional<String> eventId,
      Optional<String> receiver,
      Optional<String> argument,
      boolean inLoop,
      boolean expires,
      boolean mappedBySpring) {}
}
