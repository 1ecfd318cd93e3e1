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

  private static final KafkaVersion FIRST_WITH_GROUP_METADATA = KafkaVersion.of(2, 5);
  private static final KafkaVersion FIRST_WITH_DELIVERY_TIMEOUT = KafkaVersion.of(2, 1);
  private static final KafkaVersion FIRST_WITH_EXACTLY_ONCE_V2 = KafkaVersion.of(3, 0);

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

  /** Returns whether the consumers of the code at {@code site} have {@code groupMetadata()}. */
  public boolean hasGroupMetadataAt(Site site) {
    return at(site).isMinorOrLater(FIRST_WITH_GROUP_METADATA);
  }

  /** Returns the key that limits how long the producers of the code at {@code site} retry. */
  public String retryLimitAt(Site site) {
    return at(site).isMinorOrLater(FIRST_WITH_DELIVERY_TIMEOUT) ? "delivery.timeout.ms" : "retries";
  }

  /** Returns the value of {@code processing.guarantee} that turns exactly-once on at a site. */
  public String exactlyOnceAt(Site site) {
    return at(site).isMinorOrLater(FIRST_WITH_EXACTLY_ONCE_V2) ? "exactly_once_v2" : "exactly_once";
  }

  /** Returns the call that sends offsets to a transaction, as it compiles at {@code site}. */
  public String sendOffsetsAt(Site site) {
    return "sendOffsetsToTransaction(offsets, %s)"
        .formatted(hasGroupMetadataAt(site) ? "consumer.groupMetadata()" : "groupId");
  }
}
