package dev.eoslint.analyzer.config.hocon;

import com.typesafe.config.ConfigException;
import com.typesafe.config.ConfigUtil;
import dev.eoslint.analyzer.model.Value;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * What a {@code Config} of Typesafe Config holds.
 *
 * @param leaves the values that are no objects, by the names on their paths
 * @param complete whether it holds nothing else
 */
public record HoconSettings(Map<List<String>, Leaf> leaves, boolean complete) {
  public static final HoconSettings EMPTY = new HoconSettings(Map.of(), true);
  public static final HoconSettings UNKNOWN = new HoconSettings(Map.of(), false);

  /**
   * A value.
   *
   * @param items the items, if it is a list
   * @param optional whether it is only there when an environment variable is set
   */
  public record Leaf(Value value, List<Value> items, boolean optional) {
    /** Creates a value that is certainly there, and is no list. */
    public Leaf(Value value) {
      this(value, List.of(), false);
    }
  }

  /** Copies the leaves, whose order is kept. */
  public HoconSettings {
    leaves = Collections.unmodifiableMap(new LinkedHashMap<>(leaves));
  }

  /** Returns the names in a path expression, or nothing if it is invalid. */
  public static Optional<List<String>> names(String path) {
    try {
      return Optional.of(ConfigUtil.splitPath(path));
    } catch (ConfigException invalid) {
      return Optional.empty();
    }
  }

  /** Returns the path expression of {@code names}, in which a name with a dot is quoted. */
  public static String path(List<String> names) {
    return ConfigUtil.joinPath(names);
  }

  /** Returns the object at a path. One that is not here comes from a file that was not read. */
  public HoconSettings under(List<String> prefix) {
    Map<List<String>, Leaf> below = new LinkedHashMap<>();
    leaves.forEach((names, leaf) -> {
      if (names.size() > prefix.size() && startsWith(names, prefix)) {
        below.put(List.copyOf(names.subList(prefix.size(), names.size())), leaf);
      }
    });
    return new HoconSettings(below, complete && !below.isEmpty());
  }

  /** Returns these settings over {@code fallback}. */
  public HoconSettings withFallback(HoconSettings fallback) {
    Map<List<String>, Leaf> merged = new LinkedHashMap<>(leaves);
    fallback.leaves.forEach(
        (names, leaf) -> merged.putIfAbsent(names, complete ? leaf : overridable(names, leaf)));
    return new HoconSettings(merged, complete && fallback.complete);
  }

  /** A value under settings that are not known is only a default. */
  private static Leaf overridable(List<String> names, Leaf leaf) {
    Value value = leaf.value();
    return value.text().isEmpty()
        ? leaf
        : new Leaf(new Value.External(path(names), Optional.of(value), value.origins()));
  }

  private static boolean startsWith(List<String> names, List<String> prefix) {
    return names.size() >= prefix.size() && names.subList(0, prefix.size()).equals(prefix);
  }
}
