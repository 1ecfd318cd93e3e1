package dev.eoslint.analyzer.engine.domain;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * A copy-on-write map: copies share their entries until one of them is changed. This makes it cheap
 * to fork an abstract state, which happens far more often than a state changes.
 */
public final class SharedMap<K, V> {

  private Map<K, V> entries;
  private boolean shared;

  private SharedMap(Map<K, V> entries, boolean shared) {
    this.entries = entries;
    this.shared = shared;
  }

  public static <K, V> SharedMap<K, V> empty() {
    return new SharedMap<>(new LinkedHashMap<>(), false);
  }

  /** Returns a map that starts with {@code entries}, which nobody changes afterwards. */
  public static <K, V> SharedMap<K, V> of(Map<K, V> entries) {
    return new SharedMap<>(entries, true);
  }

  /** Returns an independent copy. */
  public SharedMap<K, V> copy() {
    shared = true;
    return new SharedMap<>(entries, true);
  }

  /** Returns whether nothing was changed in either since one was copied from the other. */
  @SuppressWarnings("ReferenceEquality") // that nobody copied the entries is the point
  public boolean isUnchangedFrom(SharedMap<K, V> other) {
    return entries == other.entries;
  }

  /** Returns the entries, which may change later. */
  public Map<K, V> view() {
    return Collections.unmodifiableMap(entries);
  }

  public Optional<V> get(K key) {
    return Optional.ofNullable(entries.get(key));
  }

  public void put(K key, V value) {
    own().put(key, value);
  }

  public void putIfAbsent(K key, V value) {
    if (!entries.containsKey(key)) {
      own().put(key, value);
    }
  }

  public void remove(K key) {
    if (entries.containsKey(key)) {
      own().remove(key);
    }
  }

  public void removeKeysIf(Predicate<K> gone) {
    if (entries.isEmpty()) {
      return;
    }
    for (K key : entries.keySet()) {
      if (gone.test(key)) {
        own().keySet().removeIf(gone);
        return;
      }
    }
  }

  private Map<K, V> own() {
    if (shared) {
      entries = new LinkedHashMap<>(entries);
      shared = false;
    }
    return entries;
  }
}
