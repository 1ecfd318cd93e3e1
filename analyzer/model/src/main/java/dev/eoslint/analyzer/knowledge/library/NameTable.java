package dev.eoslint.analyzer.knowledge.library;

import dev.eoslint.analyzer.knowledge.DataTable;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Reads the tables of this package, whose rows are {@code words : names}. */
final class NameTable {
  private NameTable() {}

  /** Returns what the words of its row mean for each name, by the name's {@link #key}. */
  static <T> Map<String, T> read(String table, Function<List<String>, T> meaning) {
    Map<String, T> found = new HashMap<>();
    String heading = "";
    for (String line : DataTable.lines(NameTable.class, table)) {
      if (line.startsWith("[")) {
        heading = line.substring(1, line.length() - 1);
      } else {
        List<String> words = List.of(line.split(" ", -1));
        int colon = words.indexOf(":");
        T row = meaning.apply(words.subList(0, colon));
        for (String name : words.subList(colon + 1, words.size())) {
          if (found.put(key(heading, name), row) != null) {
            throw new IllegalStateException(table + " has two rows for " + name + ".");
          }
        }
      }
    }
    // Most names have no row, which a HashMap tells without comparing strings.
    return Collections.unmodifiableMap(found);
  }

  /** Returns the part of a table that stands under {@code heading}, by the plain names. */
  static <T> Map<String, T> under(String heading, Map<String, T> table) {
    String prefix = key(heading, "");
    return Collections.unmodifiableMap(
        table.entrySet().stream()
            .filter(row -> row.getKey().startsWith(prefix))
            .collect(
                Collectors.toMap(
                    row -> row.getKey().substring(prefix.length()), Map.Entry::getValue)));
  }

  /** Returns the parts of a table by their headings, so that a lookup need not join two names. */
  static <T> Map<String, Map<String, T>> byHeading(Map<String, T> table) {
    Map<String, Map<String, T>> parts = new HashMap<>();
    table.forEach((key, row) -> {
      int dot = key.lastIndexOf('.');
      if (dot > 0) {
        parts
            .computeIfAbsent(key.substring(0, dot), heading -> new HashMap<>())
            .put(key.substring(dot + 1), row);
      }
    });
    return Collections.unmodifiableMap(parts);
  }

  static String key(String heading, String name) {
    return heading.isEmpty() ? name : heading + "." + name;
  }
}
