package dev.eoslint.analyzer.model;

import java.util.Optional;

/**
 * The class that lets a Spring listener do its database work once for each record. The command
 * {@code add-inbox} writes it into the user's project.
 *
 * @param exists whether the project has it already
 * @param makesId whether its calls take the record and a step, and not a finished id
 * @param folder where it goes, relative to the root of the run
 * @param qualifier the bean of its database, unless Spring injects that by type
 * @param awaitsMigrations whether it can ask Spring Boot to run migrations first, which lazy
 *     initialization would put off
 */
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
    boolean awaitsMigrations) {

  /** How a fix names the command. The report of a build tool puts its own in that place. */
  public static final String COMMAND = "eoslint add-inbox";

  /** What it opens its transaction on. */
  public enum Client {
    JDBC,
    JAKARTA_PERSISTENCE,
    JAVAX_PERSISTENCE
  }
}
