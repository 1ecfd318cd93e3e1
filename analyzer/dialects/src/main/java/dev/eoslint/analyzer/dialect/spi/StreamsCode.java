package dev.eoslint.analyzer.dialect.spi;

import dev.eoslint.analyzer.knowledge.library.ApiTables;
import dev.eoslint.analyzer.source.FileKind;
import dev.eoslint.analyzer.symbols.JavaProject;
import java.util.Set;

/** Tells the settings of a Kafka Streams application from those that are left over. */
public final class StreamsCode {
  /**
   * No topology is built or started without one of these. Spring's annotation alone only makes an
   * empty builder.
   */
  private static final Set<String> NAMES = ApiTables.names("streams-code-types");

  private StreamsCode() {}

  /**
   * Returns false if the application's Kafka code is in view, and none of it builds or starts a
   * topology. Settings for Kafka Streams then reach no client.
   */
  public static boolean mayBeIn(JavaProject project) {
    return project.mattering().isEmpty()
        || !project.sources().files(FileKind.OTHER_JVM_SOURCE).isEmpty()
        || NAMES.stream()
            .flatMap(name -> project.filesContaining(name).stream())
            .anyMatch(file -> project.frontend().usesOneOf(file, NAMES));
  }
}
