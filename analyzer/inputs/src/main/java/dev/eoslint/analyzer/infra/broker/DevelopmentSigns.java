package dev.eoslint.analyzer.infra.broker;

import dev.eoslint.analyzer.knowledge.names.Guess;
import dev.eoslint.analyzer.knowledge.names.Words;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds words in names that say that a cluster only serves development or tests. */
public final class DevelopmentSigns {

  private DevelopmentSigns() {}

  /**
   * Returns what names say, for people.
   *
   * <p>A word of the name of the file counts, and a folder that is called exactly so: a folder
   * {@code demo-orders} holds a project, a folder {@code demo} a kind of environment.
   *
   * @param file path of the file
   * @param names what the file calls the cluster and where it runs
   */
  public static Optional<String> in(String file, List<String> names) {
    String[] parts = file.split("/");
    String fileName = parts[parts.length - 1];
    if (hasWord(fileName)) {
      return Optional.of("its file is called '" + fileName + "'");
    }
    Optional<String> folder =
        Stream.of(parts)
            .limit(parts.length - 1L)
            .filter(part -> Guess.DEVELOPMENT_CLUSTER_WORD.matches(part.toLowerCase(Locale.ROOT)))
            .findFirst()
            .map(part -> "its file is in folder '" + part + "'");
    return folder.or(() ->
        names.stream()
            .filter(DevelopmentSigns::hasWord)
            .findFirst()
            .map(name -> "it is called '" + name + "'"));
  }

  private static boolean hasWord(String name) {
    return Words.of(name).stream().anyMatch(Guess.DEVELOPMENT_CLUSTER_WORD::matches);
  }
}
