package dev.eoslint.analyzer.project.version;

import dev.eoslint.analyzer.kafka.KafkaVersion;
import dev.eoslint.analyzer.knowledge.DataTable;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The versions that frameworks imply for other artifacts, from {@code managed-versions.txt}. */
final class ManagedVersions {
  private static final List<Row> ROWS =
      DataTable.lines(ManagedVersions.class, "managed-versions.txt").stream()
          .map(Row::parse)
          .toList();
  private static final Set<String> SOURCES =
      ROWS.stream()
          .flatMap(row -> Stream.of(row.artifact(), row.source()))
          .collect(Collectors.toUnmodifiableSet());

  private ManagedVersions() {}

  /** Returns all artifacts and properties in the table. */
  static Set<String> sources() {
    return SOURCES;
  }

  /**
   * Returns the version of an artifact as text. A stated version that is not a number, such as a
   * range, is returned too: it overrides what a framework implies.
   */
  static Optional<String> versionOf(String artifact, Map<String, String> stated) {
    return Optional.ofNullable(stated.get(artifact))
        .or(() ->
            ROWS.stream()
                .filter(row -> row.artifact().equals(artifact))
                .flatMap(row -> versionOf(row.source(), stated).flatMap(row::implied).stream())
                .findFirst());
  }

  /** Returns the artifact or property whose stated version decides that of {@code artifact}. */
  static String sourceOf(String artifact, Map<String, String> stated) {
    return stated.containsKey(artifact)
        ? artifact
        : ROWS.stream()
            .filter(row -> row.artifact().equals(artifact))
            .filter(row -> versionOf(row.source(), stated).flatMap(row::implied).isPresent())
            .findFirst()
            .map(row -> sourceOf(row.source(), stated))
            .orElse(artifact);
  }

  private record Row(String artifact, String source, NavigableMap<KafkaVersion, String> pairs) {
    static Row parse(String line) {
      String[] cells = line.split("[ =]+");
      NavigableMap<KafkaVersion, String> pairs = new TreeMap<>();
      for (int index = 2; index < cells.length; index += 2) {
        pairs.put(KafkaVersion.parse(cells[index]).orElseThrow(), cells[index + 1]);
      }
      return new Row(cells[0], cells[1], pairs);
    }

    Optional<String> implied(String sourceVersion) {
      return pairs.isEmpty()
          ? Optional.of(sourceVersion)
          : KafkaVersion.parse(sourceVersion).map(pairs::floorEntry).map(Map.Entry::getValue);
    }
  }
}
