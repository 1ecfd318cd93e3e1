package dev.eoslint.analyzer.config.spring;

import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.model.Value;
import java.util.Optional;

/**
 * A property as it holds in one view of a Spring application.
 *
 * @param key the flat key as it is written; in the result of {@link SpringProperties#under} the
 *     part below the prefix
 * @param value what it is, with placeholders resolved. A name that the files do not define stays
 *     {@link Value.External}
 * @param site from the key to the end of the value
 * @param profile the profile, or the condition of the document, that brings it in; empty if it
 *     holds always
 * @param variable the environment variable that sets it
 */
public record SpringProperty(
    String key, Value value, Site site, Optional<String> profile, Optional<String> variable) {
  /** Creates a property of a file. */
  public SpringProperty(String key, Value value, Site site, Optional<String> profile) {
    this(key, value, site, profile, Optional.empty());
  }

  /** Returns the name that a user finds at its place. */
  public String spelling() {
    return variable.orElse(key);
  }

  /** Returns the same property under another key. */
  public SpringProperty withKey(String other) {
    return new SpringProperty(other, value, site, profile, variable);
  }
}
