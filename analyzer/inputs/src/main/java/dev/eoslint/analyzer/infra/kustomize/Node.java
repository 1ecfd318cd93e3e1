package dev.eoslint.analyzer.infra.kustomize;

import dev.eoslint.analyzer.config.ConfigEntry;
import dev.eoslint.analyzer.config.FlatKeys;
import dev.eoslint.analyzer.config.ValueStyle;
import dev.eoslint.analyzer.knowledge.names.Words;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A manifest, or an item of one of its lists, that patches can change. Nested mappings stay flat
 * keys, so only lists have nodes below them.
 */
final class Node {
  private static final String DIRECTIVE = "$patch";
  private static final Pattern POSITION = Pattern.compile("\\[\\d+]\\.?");

  /** The lists that a strategic merge joins, with the key of their items. It replaces any other. */
  private static final Map<String, String> MERGE_KEYS =
      Map.of("containers", "name", "env", "name", "volumes", "name", "volumeMounts", "mountPath");

  private final Map<String, ConfigEntry> values = new LinkedHashMap<>();
  private final Map<String, List<Node>> lists = new LinkedHashMap<>();

  Node(List<ConfigEntry> entries) {
    Map<List<String>, List<ConfigEntry>> items = new LinkedHashMap<>();
    for (ConfigEntry entry : entries) {
      Matcher position = POSITION.matcher(entry.key());
      if (position.find()) {
        items
            .computeIfAbsent(
                List.of(entry.key().substring(0, position.start()), position.group()),
                first -> new ArrayList<>())
            .add(entry.withKey(entry.key().substring(position.end())));
      } else {
        values.put(entry.key(), entry);
      }
    }
    items.forEach((place, item) -> list(place.get(0)).add(new Node(item)));
  }

  Optional<ConfigEntry> entry(String key) {
    return Optional.ofNullable(values.get(key));
  }

  /** Returns what a key holds; the empty text if it is missing. */
  String text(String key) {
    return entry(key).map(ConfigEntry::value).orElse("");
  }

  /** Returns the list itself, for reading and changing. A missing one is empty. */
  List<Node> list(String key) {
    return lists.computeIfAbsent(key, first -> new ArrayList<>());
  }

  /** Returns the items of a list that are single values. */
  List<ConfigEntry> scalars(String key) {
    return list(key).stream().flatMap(item -> item.entry("").stream()).toList();
  }

  List<ConfigEntry> entries() {
    List<ConfigEntry> all = new ArrayList<>(values.values());
    lists.forEach((key, items) -> {
      for (int index = 0; index < items.size(); index++) {
        for (ConfigEntry entry : items.get(index).entries()) {
          all.add(entry.withKey(join(key + "[" + index + "]", entry.key())));
        }
      }
    });
    return all;
  }

  /** Returns a copy of what lies at and below {@code from}, as if it lay at {@code to}. */
  Node moved(String from, String to) {
    return new Node(
        entries().stream()
            .filter(entry -> isAt(entry.key(), from))
            .map(entry ->
                entry.withKey(
                    join(to, entry.key().substring(from.length()).replaceFirst("^\\.", ""))))
            .toList());
  }

  static String join(String parent, String child) {
    return parent.isEmpty() || child.isEmpty() || child.startsWith("[")
        ? parent + child
        : parent + "." + child;
  }

  private static boolean isAt(String key, String parent) {
    return parent.isEmpty() || key.equals(parent) || FlatKeys.isBelow(key, parent);
  }

  /** Sets a value, which then comes last. */
  void put(ConfigEntry entry) {
    values.remove(entry.key());
    values.put(entry.key(), entry);
  }

  /** Removes a key with all that lies below it. */
  void remove(String key) {
    values.keySet().removeIf(other -> isAt(other, key));
    lists.keySet().removeIf(other -> isAt(other, key));
  }

  boolean isDeletion() {
    return text(DIRECTIVE).equals("delete");
  }

  /** Applies a strategic merge patch, whose nodes may become part of this one. */
  void merge(Node patch) {
    patch.values.values().stream()
        .filter(entry -> entry.key().endsWith(DIRECTIVE) && !entry.value().equals("merge"))
        .forEach(
            entry -> remove(entry.key().substring(0, Math.max(entry.key().lastIndexOf('.'), 0))));
    for (ConfigEntry entry : patch.values.values()) {
      if (entry.style() == ValueStyle.NULL) {
        remove(entry.key());
      } else if (entry.style() == ValueStyle.EMPTY_COLLECTION) {
        mergeList(entry.key(), List.of());
      } else if (!entry.key().endsWith(DIRECTIVE)) {
        put(entry);
      }
    }
    patch.lists.forEach(this::mergeList);
  }

  /** Kustomize puts the patch's items first, which decides what a {@code $(NAME)} can refer to. */
  private void mergeList(String key, List<Node> patches) {
    String mergeKey = MERGE_KEYS.get(Words.afterLastDot(key));
    if (mergeKey == null) {
      lists.put(key, new ArrayList<>(patches));
      return;
    }
    List<Node> rest = list(key);
    if (patches.stream()
        .anyMatch(
            each -> each.text(DIRECTIVE).equals("replace") && each.entry(mergeKey).isEmpty())) {
      rest.clear();
    }
    List<Node> merged = new ArrayList<>();
    for (Node patch : patches) {
      Predicate<Node> isPatched = old -> old.text(mergeKey).equals(patch.text(mergeKey));
      Node item = rest.stream().filter(isPatched).findFirst().orElseGet(() -> new Node(List.of()));
      rest.removeIf(isPatched);
      if (!patch.isDeletion()) {
        item.merge(patch);
        merged.add(item);
      }
    }
    rest.addAll(0, merged);
  }
}
