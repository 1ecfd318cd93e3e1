package dev.eoslint.analyzer.model;

import dev.eoslint.analyzer.model.FixContext.SqlDialect;
import java.util.Optional;

/**
 * The class that lets a Spring listener do its database work once for each record. The command
 * {@code add-inbox} writes it into the user's project.
 *
 * @param exists whether the project has it already
 * @param makesId whether its calls take the record and a step, and not a finished id
 * @param folder where it goes, relative to the root of the run
 * @param table the name of its table, with the schema if the settings name one
 * @param qualifier the bean of its database, unless Spring injects that by type
 */
@Internal
public record InboxClass(
    String name,
    boolean exists,
    boolean makesId,
    ApplicationModule application,
    String folder,
    String packageName,
    Client client,
    Optional<String> qualifier,
    String table,
    SqlDialect dialect,
    Schema schema) {

  /** What it opens its transaction on. */
  public enum Client {
    JDBC,
    JAKARTA_PERSISTENCE,
    JAVAX_PERSISTENCE
  }

  /** What creates the tables of a database. */
  public enum Tool {
    FLYWAY,
    LIQUIBASE,
    /** A script that Spring Boot runs at each start. */
    STARTUP_SCRIPT,
    /** Nothing in the project: somebody has to run a script. */
    UNKNOWN
  }

  /**
   * Where the statement that creates the table goes.
   *
   * @param file Flyway's latest migration, Liquibase's root change log, or a script that need not
   *     exist yet
   */
  public record Migration(Tool tool, String file) {}

  /**
   * How the table is created.
   *
   * @param byHibernate whether Hibernate generates the schema, so that the class needs an entity
   */
  public record Schema(Optional<Migration> migration, boolean byHibernate) {}
}
