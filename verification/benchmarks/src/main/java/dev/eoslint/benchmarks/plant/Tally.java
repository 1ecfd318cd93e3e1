package dev.eoslint.benchmarks.plant;

import dev.eoslint.benchmarks.TextTable;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;

/** Counts the grades of each kind. */
final class Tally {
  private final Map<Kind, List<Grade>> grades = new TreeMap<>();

  void add(Kind kind, Grade grade) {
    grades.computeIfAbsent(kind, _ -> new ArrayList<>()).add(grade);
  }

  String render() {
    TextTable table =
        new TextTable(1, "Kind", "Excluded", "Counted", "Fails", "Named", "Silent", "Fails of 100");
    grades.forEach((kind, ofKind) -> addRow(table, kind.word(), ofKind));
    addRow(table, "all", grades.values().stream().flatMap(List::stream).toList());
    return table.render();
  }

  private static void addRow(TextTable table, String name, List<Grade> grades) {
    int excluded = Collections.frequency(grades, Grade.EXCLUDED);
    int counted = grades.size() - excluded;
    int fails = Collections.frequency(grades, Grade.FAILS);
    table.row(
        name,
        excluded,
        counted,
        fails,
        Collections.frequency(grades, Grade.NAMED),
        Collections.frequency(grades, Grade.SILENT),
        counted == 0 ? "-" : String.format(Locale.ROOT, "%.1f", 100.0 * fails / counted));
  }
}
