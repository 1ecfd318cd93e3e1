package dev.eoslint.analyzer.infra.workload;

import dev.eoslint.analyzer.config.ConfigDocument;
import dev.eoslint.analyzer.config.ConfigEntry;
import dev.eoslint.analyzer.config.ConfigFile;
import dev.eoslint.analyzer.config.ConfigurationFiles;
import dev.eoslint.analyzer.config.FlatKeys;
import dev.eoslint.analyzer.config.placeholder.PropertyLookup;
import dev.eoslint.analyzer.infra.workload.EntryValues.Presence;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.model.Value;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** A manifest, or a part of one below some key, without what is surely not part of it. */
public final class ManifestView {

  private final List<ConfigEntry> entries;
  private final EntryValues values;

  private ManifestView(List<ConfigEntry> entries, EntryValues values) {
    this.entries = entries;
    this.values = values;
  }

  /**
   * Returns the view of a document.
   *
   * @param values what its entries come to
   */
  public static ManifestView of(ConfigDocument document, EntryValues values) {
    return new ManifestView(
        document.entries().stream()
            .filter(entry -> values.presence(entry) != Presence.ABSENT)
            .toList(),
        values);
  }

  /** Returns all entries, in the order of the file. */
  public List<ConfigEntry> entries() {
    return entries;
  }

  /** Returns the entries with exactly this key; a template may hold one for each branch. */
  public List<ConfigEntry> all(String key) {
    return entries.stream().filter(entry -> entry.key().equals(key)).toList();
  }

  /** Returns the entry with exactly this key, the last one if there are several. */
  public Optional<ConfigEntry> entry(String key) {
    return all(key).stream().reduce((first, second) -> second);
  }

  /** Returns whether an entry is surely part of the manifest. */
  public boolean isCertain(ConfigEntry entry) {
    return values.presence(entry) == Presence.PRESENT;
  }

  /** Returns the value of an entry of this view. */
  public Value value(ConfigEntry entry, PropertyLookup variables) {
    return values.value(entry, variables);
  }

  /** Returns an entry as it is rendered, with a placeholder for each unknown part. */
  public ConfigEntry rendered(ConfigEntry entry) {
    return values.rendered(entry);
  }

  /** Returns the file that is the value of an entry and is named by its key. */
  public ConfigFile file(ConfigEntry entry, ConfigurationFiles files) {
    return values.file(entry, files);
  }

  /** Returns the value of a key. */
  public Optional<Value> value(String key) {
    return entry(key).map(entry -> value(entry, PropertyLookup.NONE));
  }

  /** Returns the text of a key if it is known. */
  public Optional<String> text(String key) {
    return value(key).flatMap(Value::text).filter(text -> !text.isBlank());
  }

  /** Returns what a key holds as it is written. */
  public Optional<String> written(String key) {
    return entry(key).map(ConfigEntry::value).filter(text -> !text.isBlank());
  }

  /** Returns where a key and its value are written. */
  public Optional<Site> site(String key) {
    return entry(key).map(ConfigEntry::site);
  }

  /** Returns what lies below a key: {@code a.b} of the key {@code x} for {@code x.a.b}. */
  public ManifestView below(String key) {
    String prefix = key + ".";
    List<ConfigEntry> below = new ArrayList<>();
    for (ConfigEntry entry : entries) {
      if (entry.key().startsWith(prefix)) {
        below.add(entry.withKey(entry.key().substring(prefix.length())));
      }
    }
    return new ManifestView(below, values);
  }

  /** Returns the names that stand directly below a key. */
  public List<String> names(String key) {
    return below(key).entries.stream()
        .map(entry -> FlatKeys.firstName(entry.key()))
        .distinct()
        .toList();
  }

  /** Returns the items of a list, in order. An item that is a single value has the empty key. */
  public List<ManifestView> items(String list) {
    String prefix = list + "[";
    Map<String, List<ConfigEntry>> items = new LinkedHashMap<>();
    for (ConfigEntry entry : entries) {
      int close = entry.key().indexOf(']', prefix.length());
      if (entry.key().startsWith(prefix) && close > 0) {
        String rest = entry.key().substring(close + 1);
        items
            .computeIfAbsent(
                entry.key().substring(prefix.length(), close), index -> new ArrayList<>())
            .add(entry.withKey(rest.startsWith(".") ? rest.substring(1) : rest));
      }
    }
    return items.values().stream().map(item -> new ManifestView(item, values)).toList();
  }

  /** Returns the items of a list that are single values. */
  public Stream<ConfigEntry> values(String list) {
    return items(list).stream().flatMap(item -> item.entry("").stream());
  }
}
