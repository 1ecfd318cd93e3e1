package dev.eoslint.analyzer.model;

import java.util.Map;

/**
 * How a framework's configuration file names the Kafka keys of one client.
 *
 * @param file the file in which a missing setting belongs; it need not exist yet
 * @param prefix the prefix under which the framework passes any key on, with its final dot
 * @param dedicatedKeys the framework's own property for a Kafka key, where it has one
 */
public record KeyNaming(String file, String prefix, Map<String, String> dedicatedKeys) {

  public KeyNaming {
    dedicatedKeys = Map.copyOf(dedicatedKeys);
  }

  /** Returns the property that sets the Kafka key {@code key}. */
  public String propertyFor(String key) {
    return dedicatedKeys.getOrDefault(key, prefix + key);
  }
}
