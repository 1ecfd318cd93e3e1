package dev.eoslint.analyzer.dialect.connect;

import dev.eoslint.analyzer.config.ConfigDocument;
import dev.eoslint.analyzer.config.ConfigEntry;
import dev.eoslint.analyzer.config.placeholder.PlaceholderSyntax;
import dev.eoslint.analyzer.config.placeholder.Placeholders;
import dev.eoslint.analyzer.model.Setting;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.model.Value;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The configuration of a worker or connector, under Connect's own keys.
 *
 * @param settings a later one wins
 * @param complete whether there are no others
 * @param site the entry that stands for the whole configuration
 * @param prefix what its file writes before each key
 */
record ConnectConfig(List<Setting> settings, boolean complete, Site site, String prefix) {

  /** Returns the entries of {@code document} whose keys start with {@code prefix}, without it. */
  static ConnectConfig under(String prefix, ConfigDocument document, Site site) {
    List<ConfigEntry> entries =
        document.entries().stream().filter(entry -> entry.key().startsWith(prefix)).toList();
    return new ConnectConfig(
        entries.stream()
            .map(entry -> setting(entry.key().substring(prefix.length()), entry))
            .toList(),
        !isTemplate(document),
        site,
        prefix);
  }

  /** A template can include or leave out any entry. */
  private static boolean isTemplate(ConfigDocument document) {
    return document.path().contains("templates/");
  }

  private static Setting setting(String key, ConfigEntry entry) {
    Value value =
        Placeholders.parse(entry.value(), entry.valueSite(), PlaceholderSyntax.CONFIG_PROVIDER);
    return new Setting(key, value, entry.site(), key, false);
  }

  Optional<Setting> get(String key) {
    return settings.stream()
        .filter(setting -> setting.key().equals(key))
        .reduce((first, last) -> last);
  }

  /** Returns the value of {@code key}, if it is set to a constant. */
  Optional<String> text(String key) {
    return get(key).flatMap(setting -> setting.value().text()).map(String::strip);
  }

  /** Returns the constant value of {@code key}, or {@code byDefault} if it is certainly not set. */
  Optional<String> textOr(String key, String byDefault) {
    return lacks(key) ? Optional.of(byDefault) : text(key);
  }

  /** Returns the setting of {@code key} if it has one of these values, in any letter case. */
  Optional<Setting> when(String key, String... values) {
    return get(key)
        .filter(any ->
            text(key)
                .filter(text -> Stream.of(values).anyMatch(text::equalsIgnoreCase))
                .isPresent());
  }

  /** Returns the setting that takes effect for each key that matches. */
  List<Setting> matching(Predicate<String> keys) {
    Map<String, Setting> last = new LinkedHashMap<>();
    settings.stream()
        .filter(setting -> keys.test(setting.key()))
        .forEach(setting -> last.put(setting.key(), setting));
    return List.copyOf(last.values());
  }

  /** Returns whether {@code key} is certainly not set, or empty. */
  boolean isBlank(String key) {
    return textOr(key, "").filter(String::isEmpty).isPresent();
  }

  /** Returns whether {@code key} is set to a name or a placeholder. */
  boolean names(String key) {
    return get(key).isPresent() && !isBlank(key);
  }

  boolean lacks(String key) {
    return complete && get(key).isEmpty();
  }

  /**
   * Returns the settings whose keys start with {@code start}, without it. They keep their spelling.
   */
  List<Setting> stripped(String start) {
    return settings.stream()
        .filter(setting -> setting.key().startsWith(start))
        .map(setting -> renamed(setting, setting.key().substring(start.length())))
        .toList();
  }

  static Setting renamed(Setting setting, String key) {
    return new Setting(key, setting.value(), setting.site(), setting.spelling(), false);
  }

  ConnectConfig completeIf(boolean condition) {
    return new ConnectConfig(settings, complete && condition, site, prefix);
  }
}
