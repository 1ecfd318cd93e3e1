package dev.eoslint.analyzer.dialect.effect.guard;

import dev.eoslint.analyzer.facts.CallMeanings.Place;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * Divides a table whose statements all put a constant prefix before their key, as two calls of an
 * inbox do. The model checker keeps one row for each record and store, and would take the mark of
 * one call for that of the other.
 */
final class KeySpaces {
  /** For each store and each call of it, the prefix of the value of each column. */
  private final Map<Store, Map<Place, Map<String, String>>> prefixes = new HashMap<>();

  /** Notes a call of a store. One that has shown no prefixes before has none. */
  void add(Store store, Place call, Map<String, String> byColumn) {
    prefixes.computeIfAbsent(store, first -> new HashMap<>()).putIfAbsent(call, byColumn);
  }

  /** Returns what to add to the name of the store for a call; nothing unless it is divided. */
  String suffixOf(Store store, Place call) {
    Map<Place, Map<String, String>> calls = prefixes.getOrDefault(store, Map.of());
    Map<String, String> own = calls.getOrDefault(call, Map.of());
    for (String column : own.keySet().stream().sorted().toList()) {
      List<String> all =
          calls.values().stream()
              .map(each -> each.getOrDefault(column, ""))
              .distinct()
              .sorted()
              .toList();
      if (all.size() > 1 && areDisjoint(all)) {
        return "#" + all.indexOf(Objects.requireNonNull(own.get(column)));
      }
    }
    return "";
  }

  /** Returns whether no prefix starts another, as an empty one does. They must be sorted. */
  private static boolean areDisjoint(List<String> sorted) {
    for (int index = 1; index < sorted.size(); index++) {
      if (sorted.get(index).startsWith(sorted.get(index - 1))) {
        return false;
      }
    }
    return true;
  }
}
