package dev.eoslint.analyzer.infra.helm;

import dev.eoslint.analyzer.config.ConfigDocument;
import dev.eoslint.analyzer.config.ConfigEntry;
import dev.eoslint.analyzer.config.ConfigFile;
import dev.eoslint.analyzer.config.FlatKeys;
import dev.eoslint.analyzer.config.ValueStyle;
import dev.eoslint.analyzer.model.Value;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** The values that a chart is rendered with: its own, and those of one file that overrides them. */
final class HelmValues {

  private static final String VALUES = ".Values.";
  private static final Set<String> EMPTY = Set.of("", "false", "0", "null", "~");

  private final Map<String, ConfigEntry> entries;
  private final Map<String, String> chart;

  private HelmValues(Map<String, ConfigEntry> entries, Map<String, String> chart) {
    this.entries = Map.copyOf(entries);
    this.chart = Map.copyOf(chart);
  }

  /** Returns the values of a chart that no file gives values to. */
  static HelmValues none(String chartName) {
    return new HelmValues(Map.of(), Map.of(".Chart.Name", chartName));
  }

  /** Returns these values overridden by those of a file. */
  HelmValues overriddenBy(ConfigFile file) {
    return overriddenBy(
        file.documents().stream().map(ConfigDocument::entries).flatMap(List::stream).toList());
  }

  /** Returns these values overridden by what a file of the chart above says of this chart. */
  HelmValues overriddenBelow(String key, ConfigFile file) {
    String prefix = key + ".";
    List<ConfigEntry> own = new ArrayList<>();
    for (ConfigDocument document : file.documents()) {
      for (ConfigEntry entry : document.entries()) {
        if (entry.key().startsWith("global.")) {
          own.add(entry);
        } else if (entry.key().startsWith(prefix)) {
          own.add(entry.withKey(entry.key().substring(prefix.length())));
        }
      }
    }
    return overriddenBy(own);
  }

  private HelmValues overriddenBy(List<ConfigEntry> overriding) {
    Map<String, ConfigEntry> merged = new HashMap<>(entries);
    // A list replaces a list as a whole, and anything replaces an empty collection.
    Set<String> lists =
        overriding.stream()
            .map(entry -> entry.key().split("\\[", 2)[0])
            .collect(Collectors.toSet());
    merged
        .values()
        .removeIf(old ->
            lists.contains(old.key().split("\\[", 2)[0])
                || (old.value().isEmpty()
                    && overriding.stream()
                        .anyMatch(entry -> FlatKeys.isBelow(entry.key(), old.key()))));
    for (ConfigEntry entry : overriding) {
      if (removes(entry)) {
        merged.keySet().removeIf(key -> FlatKeys.isBelow(key, entry.key()));
      } else {
        merged.put(entry.key(), entry);
      }
    }
    return new HelmValues(merged, chart);
  }

  /**
   * Returns whether an entry removes one of these values with all below it. Helm does that for a
   * null, except in a list, which it does not merge.
   */
  private boolean removes(ConfigEntry entry) {
    return entry.style() == ValueStyle.NULL
        && !entry.key().contains("[")
        && (entries.containsKey(entry.key())
            || entries.keySet().stream().anyMatch(key -> FlatKeys.isBelow(key, entry.key())));
  }

  /** Returns all values by their keys. */
  Map<String, ConfigEntry> entries() {
    return entries;
  }

  /**
   * Returns a value.
   *
   * @param name as a template refers to it from the root: {@code .Values.image.tag}
   * @return nothing if no file sets it
   */
  Optional<Value> find(String name) {
    if (name.startsWith(VALUES)) {
      return Optional.ofNullable(entries.get(name.substring(VALUES.length())))
          .filter(entry -> entry.style() != ValueStyle.NULL)
          .map(entry -> Value.known(entry.value(), entry.site()));
    }
    return Optional.ofNullable(chart.get(name)).map(Value::known);
  }

  /** Returns the entries at and below a name, in their order and with the rest of their keys. */
  List<ConfigEntry> at(String name) {
    return entries.values().stream()
        .map(entry -> entry.withKey(VALUES + entry.key()))
        .filter(entry -> entry.key().equals(name) || FlatKeys.isBelow(entry.key(), name))
        .sorted(Comparator.comparing(ConfigEntry::site).thenComparing(ConfigEntry::key))
        .map(entry -> entry.withKey(entry.key().substring(name.length())))
        .toList();
  }

  /** Returns whether a template takes a value for true; nothing if it is not one of the files. */
  Optional<Boolean> isTrue(String name) {
    if (!name.startsWith(VALUES)) {
      return Optional.ofNullable(chart.get(name)).map(text -> !text.isEmpty());
    }
    String key = name.substring(VALUES.length());
    ConfigEntry entry = entries.get(key);
    if (entry == null) {
      return Optional.of(entries.keySet().stream().anyMatch(other -> FlatKeys.isBelow(other, key)));
    }
    return Optional.of(
        switch (entry.style()) {
          case NULL, EMPTY_COLLECTION -> false;
          case PLAIN -> !EMPTY.contains(entry.value());
          case QUOTED, BLOCK -> !entry.value().isEmpty();
        });
  }
}
