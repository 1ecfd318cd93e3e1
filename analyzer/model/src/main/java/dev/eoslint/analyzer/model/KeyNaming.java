package dev.eoslint.analyzer.model;

import java.util.Map;
import java.util.Optional;

/**
 * How a framework's configuration file names the Kafka keys of one client.
 *
 * @param file the file in which a missing setting belongs; it need not exist yet
 * @param prefix the prefix under which the framework passes any key on, with its final dot
 * @param dedicatedKeys the framework's own property for a Kafka key, where it has one
 * @param anchor where a missing setting goes, if the property's name alone does not tell
 */
public record KeyNaming(
    String file, String prefix, Map<String, String> dedicatedKeys, Optional<Anchor> anchor) {

  /** The call or entry after which a new setting goes. */
  public record Anchor(Site site, Style style) {}

  /** How a setting is written after its anchor. */
  public enum Style {
    /** As a call of {@code setProperty} on a builder. */
    BUILDER_CALL,
    /** As {@code 'key' = 'value'} in a {@code WITH} clause. */
    SQL_OPTION,
    /** As a member of the same JSON object. */
    JSON_MEMBER,
    /** As an entry of the same YAML mapping, with its dots. */
    YAML_ENTRY
  }

  public KeyNaming {
    dedicatedKeys = Map.copyOf(dedicatedKeys);
  }

  /** Creates a naming whose properties find their place in {@code file} by their names. */
  public KeyNaming(String file, String prefix, Map<String, String> dedicatedKeys) {
    this(file, prefix, dedicatedKeys, Optional.empty());
  }

  /** Returns a naming whose properties go after {@code site}. */
  public static KeyNaming after(Site site, Style style, String prefix) {
    return new KeyNaming(site.file(), prefix, Map.of(), Optional.of(new Anchor(site, style)));
  }

  /** Returns the property that sets the Kafka key {@code key}. */
  public String propertyFor(String key) {
    return dedicatedKeys.getOrDefault(key, prefix + key);
  }
}
