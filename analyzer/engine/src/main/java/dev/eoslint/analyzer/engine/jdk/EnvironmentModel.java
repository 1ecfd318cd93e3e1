package dev.eoslint.analyzer.engine.jdk;

import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.model.Value;
import java.util.Optional;

/**
 * Gives the interpreter the possible values of the environment variables and system properties that
 * the analyzed application reads.
 */
public interface EnvironmentModel {

  /** Returns what the environment variable {@code name} can be; {@code site} reads it. */
  Value variable(String name, Site site);

  /** Returns what the system property {@code name} can be; {@code site} reads it. */
  Value systemProperty(String name, Site site);

  /**
   * Returns the property {@code name} of a file that is not seen to be loaded, if the repository
   * has one definition of it.
   */
  default Optional<Value> definedProperty(String name, Site site) {
    return Optional.empty();
  }
}
