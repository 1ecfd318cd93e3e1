package dev.eoslint.analyzer.knowledge.library;

import dev.eoslint.analyzer.knowledge.DataTable;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;

/** The sections of {@code library-names.txt}, which says what each of them holds. */
@SuppressWarnings("ImmutableEnumChecker") // the map is an unmodifiable copy
public enum LibraryNames {
  TYPES,
  RESPONSES,
  COMPLETIONS,
  COLLECTORS,
  POSITIONS,
  TRIES,
  DECORATORS,
  SUCCESSES,
  CAUSES;

  private final Map<String, String> meanings;

  LibraryNames() {
    String heading = name().toLowerCase(Locale.ROOT);
    Map<String, String> found = new HashMap<>();
    for (String line : DataTable.list(LibraryNames.class, "library-names.txt", heading)) {
      String[] names = line.split(" ", -1);
      for (String each : names) {
        found.put(each, names[0]);
      }
    }
    meanings = Map.copyOf(found);
  }

  public boolean has(String name) {
    return meanings.containsKey(name);
  }

  /** Returns the first name on the line of {@code name}; one that is not listed as it is. */
  public String meaningOf(String name) {
    return meanings.getOrDefault(name, name);
  }
}
