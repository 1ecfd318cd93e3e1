package dev.eoslint.analyzer.knowledge.library;

import dev.eoslint.analyzer.knowledge.DataTable;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Reads the sections of {@code api-tables.txt}, whose head explains their four forms. */
public final class ApiTables {
  private static final List<String> LINES = DataTable.lines(ApiTables.class, "api-tables.txt");

  private ApiTables() {}

  public static Set<String> names(String section) {
    return DataTable.section(LINES, section).stream()
        .flatMap(ApiTables::words)
        .collect(Collectors.toUnmodifiableSet());
  }

  /** Returns the pairs in the order of their keys. The values of a repeated key are joined. */
  public static Map<String, String> pairs(String section) {
    Map<String, String> pairs = new TreeMap<>();
    for (String row : DataTable.section(LINES, section)) {
      String[] parts = row.split(" ", 2);
      pairs.merge(parts[0], parts[1], (first, next) -> first + " " + next);
    }
    return Collections.unmodifiableMap(pairs);
  }

  public static Map<String, Set<String>> groups(String section) {
    Map<String, Set<String>> groups = new HashMap<>();
    pairs(section).forEach((key, values) -> groups.put(key, Set.copyOf(words(values).toList())));
    return Map.copyOf(groups);
  }

  public static Set<String> types(String section) {
    return pairs(section).entrySet().stream()
        .flatMap(row -> words(row.getValue()).map(name -> row.getKey() + "." + name))
        .collect(Collectors.toUnmodifiableSet());
  }

  private static Stream<String> words(String row) {
    return Stream.of(row.split(" ", -1));
  }
}
