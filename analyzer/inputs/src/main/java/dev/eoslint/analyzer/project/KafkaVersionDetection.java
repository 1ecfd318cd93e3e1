package dev.eoslint.analyzer.project;

import dev.eoslint.analyzer.kafka.KafkaVersion;
import dev.eoslint.analyzer.project.model.BuildProject;
import dev.eoslint.analyzer.project.version.Libraries;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Finds the Kafka version of each project that depends on Kafka directly. */
final class KafkaVersionDetection {
  private KafkaVersionDetection() {}

  /** Returns the versions by folder; a version is empty if the build files do not show it. */
  static Map<String, Optional<KafkaVersion>> detect(BuildFiles buildFiles) {
    Map<String, Optional<KafkaVersion>> versions = new TreeMap<>();
    for (String folder : buildFiles.moduleFolders()) {
      List<Libraries> users =
          buildFiles.projectsIn(folder).stream()
              .map(BuildProject::libraries)
              .filter(Libraries::usesKafka)
              .toList();
      if (!users.isEmpty()) {
        versions.put(
            folder,
            users.stream()
                .flatMap(each -> each.kafkaVersion().stream())
                .min(Comparator.naturalOrder()));
      }
    }
    return versions;
  }
}
