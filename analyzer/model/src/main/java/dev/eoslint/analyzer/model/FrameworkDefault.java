package dev.eoslint.analyzer.model;

import java.util.Optional;

/**
 * A value that a framework gives to a key when the application does not set it.
 *
 * @param key canonical Kafka key
 * @param value the value that the client then gets
 * @param explanation who sets it, for messages: {@code "Spring Boot writes it into every consumer"}
 * @param remedy the whole fix, where setting the key itself would be wrong or not enough
 */
public record FrameworkDefault(
    String key, String value, String explanation, Optional<String> remedy) {

  /** Creates a default that a setting of its key overrides. */
  public FrameworkDefault(String key, String value, String explanation) {
    this(key, value, explanation, Optional.empty());
  }
}
