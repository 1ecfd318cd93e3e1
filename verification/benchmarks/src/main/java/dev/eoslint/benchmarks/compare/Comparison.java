package dev.eoslint.benchmarks.compare;

import dev.eoslint.benchmarks.TextTable;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Collects the differences on all trees, and prints them by section. */
final class Comparison {
  private final Map<Section, Map<String, List<String>>> sections = new EnumMap<>(Section.class);
  private final Map<String, String> refused = new TreeMap<>();
  private int trees;

  void add(Tree tree, Result before, Result after) {
    // A case can be about invalid settings.
    if (tree.isCase() && before.isRefused() && after.isRefused()) {
      refused.put(tree.name(), after.failure().lines().findFirst().orElse(""));
    } else {
      add(tree, Differences.between(before, after));
    }
  }

  void add(Tree tree, List<Change> changes) {
    trees++;
    for (Change change : changes) {
      sections
          .computeIfAbsent(change.section(), any -> new TreeMap<>())
          .computeIfAbsent(tree.name(), any -> new ArrayList<>())
          .add(change.text());
    }
  }

  /** Returns an exit code like that of diff. To have compared nothing is trouble. */
  int exitCode() {
    return trees == 0 ? 2 : sections.isEmpty() ? 0 : 1;
  }

  String render(boolean all) {
    StringBuilder text = new StringBuilder();
    TextTable counts = new TextTable(1, "", "Changes", "Trees");
    sections.forEach((section, byTree) -> {
      boolean listed = all || section != Section.MINOR;
      counts.row(
          section.title + (listed ? "" : " (--all lists them)"),
          byTree.values().stream().mapToInt(List::size).sum(),
          byTree.size());
      if (listed) {
        text.append("== " + section.title + "\n");
        byTree.forEach(
            (tree, lines) -> text.append(tree + "\n" + String.join("\n", lines).indent(2)));
        text.append('\n');
      }
    });
    if (!refused.isEmpty()) {
      text.append("== Cases that both builds refuse\n");
      refused.forEach((tree, why) -> text.append(tree + "\n" + why.indent(2)));
      text.append('\n');
    }
    long differing =
        sections.values().stream().flatMap(byTree -> byTree.keySet().stream()).distinct().count();
    text.append("== " + differing + " of " + trees + " trees differ\n");
    // Messages quote code that others wrote, which must not control the terminal.
    return (text + (counts.isEmpty() ? "" : counts.render())).replaceAll("[\\p{Cc}&&[^\\n]]", "?");
  }
}
