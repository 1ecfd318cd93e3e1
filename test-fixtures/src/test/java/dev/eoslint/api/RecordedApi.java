package dev.eoslint.api;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * The content of {@code public-api.txt}.
 *
 * @param types the facts about each type, by its binary name
 */
record RecordedApi(Map<String, List<String>> types) {

  static RecordedApi parse(String text) {
    Map<String, List<String>> types = new TreeMap<>();
    for (String block : text.strip().split("\r?\n\r?\n", -1)) {
      List<String> lines = block.lines().map(String::strip).toList();
      types.put(lines.get(0), lines.subList(1, lines.size()));
    }
    return new RecordedApi(types);
  }

  /** Returns the types and facts that the other lacks, one line each. */
  List<String> missingIn(RecordedApi other) {
    List<String> missing = new ArrayList<>();
    types.forEach(
        (type, facts) -> {
          List<String> others = other.types.get(type);
          if (others == null) {
            missing.add(type);
          } else {
            facts.stream()
                .filter(fact -> !others.contains(fact))
                .forEach(fact -> missing.add(type + ": " + fact));
          }
        });
    return missing;
  }

  /** Adds what only the other has. No line is removed or moved. */
  RecordedApi plus(RecordedApi other) {
    Map<String, List<String>> all = new TreeMap<>(types);
    other.types.forEach((type, facts) -> all.merge(type, facts, RecordedApi::insert));
    return new RecordedApi(all);
  }

  private static List<String> insert(List<String> recorded, List<String> facts) {
    List<String> all = new ArrayList<>(recorded);
    int position = 0;
    for (String fact : facts) {
      if (!all.contains(fact)) {
        all.add(position, fact);
      }
      position = all.indexOf(fact) + 1;
    }
    return all;
  }

  String text() {
    return types.entrySet().stream()
        .map(type -> type.getKey() + "\n  " + String.join("\n  ", type.getValue()) + "\n")
        .collect(Collectors.joining("\n"));
  }
}
