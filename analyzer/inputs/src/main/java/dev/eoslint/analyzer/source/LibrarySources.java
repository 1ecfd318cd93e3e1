package dev.eoslint.analyzer.source;

import dev.eoslint.analyzer.source.path.Disk;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Tells the sources of libraries, whose behaviour analysis knows, from those of applications.
 *
 * <p>A repository of Kafka or of Spring for Apache Kafka, or a copy of one, holds them beside
 * applications such as examples and tools. For these applications the library is the same one that
 * others take from a repository of artifacts.
 */
final class LibrarySources {

  private static final List<Library> LIBRARIES =
      List.of(
          new Library(
              "org/apache/kafka",
              Set.of("clients", "common"),
              "clients/producer/KafkaProducer.java"),
          new Library("org/apache/kafka", Set.of("streams"), "streams/KafkaStreams.java"),
          new Library("org/springframework", Set.of("kafka"), "kafka/core/KafkaTemplate.java"));

  private LibrarySources() {}

  /** Returns the names of the folders in {@code folder} that hold a library and nothing else. */
  static Set<String> in(Folder folder) {
    return LIBRARIES.stream()
        .filter(library -> library.liesIn(folder))
        .flatMap(library -> library.packages().stream())
        .collect(Collectors.toUnmodifiableSet());
  }

  /**
   * A library.
   *
   * @param parent the names that end the path of the folder with its packages
   * @param packages the folders that are its own
   * @param landmark a file, relative to that folder, that only the library's own sources hold
   */
  private record Library(String parent, Set<String> packages, String landmark) {

    boolean liesIn(Folder folder) {
      return ("/" + folder.path()).endsWith("/" + parent)
          && Disk.exists(folder.location().resolve(landmark));
    }
  }
}
