package dev.eoslint.analyzer.project;

import dev.eoslint.analyzer.kafka.KafkaVersion;
import java.util.Comparator;
import java.util.Map;
import java.util.Optional;

/** Reads the versions of Kafka out of a tree on disk. */
final class DetectedVersions {

  private DetectedVersions() {}

  /** Returns the versions by the folder of the project. */
  static Map<String, Optional<KafkaVersion>> in(TreeOnDisk tree) {
    return KafkaVersionDetection.detect(BuildFiles.read(tree.sources()));
  }

  /** Returns the lowest version. */
  static Optional<KafkaVersion> lowestIn(TreeOnDisk tree) {
    return in(tree).values().stream().flatMap(Optional::stream).min(Comparator.naturalOrder());
  }
}
