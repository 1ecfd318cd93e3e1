package dev.eoslint.analyzer.model;

import dev.eoslint.analyzer.kafka.KafkaVersion;
import java.util.Map;
import java.util.Optional;

/**
 * Which versions of the Kafka clients the parts of the tree are built with.
 *
 * @param assumed the version of code for which nothing shows one
 * @param ofModules the versions of the modules that are built with Kafka, empty for those whose
 *     build files lead to none
 */
public record KafkaVersions(
    KafkaVersion assumed, Map<ApplicationModule, Optional<KafkaVersion>> ofModules) {

  /** Copies the map. */
  public KafkaVersions {
    ofModules = new ByFolder<>(ofModules);
  }

  /** Returns the version that the settings or build files show for what stands at {@code site}. */
  public Optional<KafkaVersion> shownAt(Site site) {
    return ((ByFolder<Optional<KafkaVersion>>) ofModules)
        .innermostAround(site.file())
        .flatMap(version -> version);
  }

  /** Returns the version to take for what stands at {@code site}. */
  public KafkaVersion at(Site site) {
    return shownAt(site).orElse(assumed);
  }
}
