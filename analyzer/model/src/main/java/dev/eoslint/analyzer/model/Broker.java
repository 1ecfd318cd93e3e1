package dev.eoslint.analyzer.model;

import dev.eoslint.analyzer.kafka.KafkaVersion;
import java.util.List;
import java.util.Optional;

/**
 * Brokers with one configuration: a file of a broker, a service or a workload.
 *
 * @param name what the file calls it
 * @param site where it is described
 * @param version the version of Kafka that it runs, if the file says so
 * @param settings what the file sets, in the order of writing
 * @param complete whether Kafka's default certainly applies to a key that is not set
 */
public record Broker(
    String name,
    Site site,
    Optional<KafkaVersion> version,
    List<Setting> settings,
    boolean complete) {

  /** Copies the settings. */
  public Broker {
    settings = List.copyOf(settings);
  }

  /** Creates a broker that may get further settings from elsewhere. */
  public Broker(String name, Site site, Optional<KafkaVersion> version, List<Setting> settings) {
    this(name, site, version, settings, false);
  }

  /** Returns the setting of {@code key} that was written last, conditional or not. */
  public Optional<Setting> lastSetting(String key) {
    return settings.stream().filter(s -> s.key().equals(key)).reduce((first, second) -> second);
  }
}
