package dev.eoslint.analyzer.config.microprofile;

import dev.eoslint.analyzer.model.Setting;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.model.Value;
import java.util.Optional;

/**
 * The value of a property in one profile.
 *
 * @param spelling the key as it is written, with its profile prefix
 */
public record ConfigProperty(String spelling, Value value, Site site) {

  /** Returns the text that holds unless the environment overrides a placeholder's default. */
  public Optional<String> usualText() {
    return value instanceof Value.External external
        ? external.defaultValue().flatMap(Value::text)
        : value.text();
  }

  /** Returns it as the setting of a key of Kafka. */
  public Setting asSetting(String key) {
    return new Setting(key, value, site, spelling, false);
  }

  /** Returns whether it is certainly {@code text}, in any case. */
  public boolean is(String text) {
    return value.text().filter(actual -> actual.strip().equalsIgnoreCase(text)).isPresent();
  }
}
