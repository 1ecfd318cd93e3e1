package dev.eoslint.reports;

import dev.eoslint.analyzer.fixer.InboxOutcome;
import dev.eoslint.analyzer.fixer.InboxTable;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * Tells people which inbox classes were added, line by line.
 *
 * @param workingFolder files below it are named relative to it, others by their absolute paths
 */
public record InboxLines(InboxOutcome outcome, Path workingFolder) {

  /** Returns a line for each file, the statements for each table, and what to do next. */
  public List<String> done() {
    List<String> lines = new ArrayList<>();
    outcome.written().forEach(path -> lines.add("Wrote " + nameOf(path)));
    outcome.existing().forEach(path -> lines.add("Kept " + nameOf(path)));
    outcome.tables().stream()
        .map(InboxTable::name)
        .distinct()
        .forEach(name -> lines.addAll(linesOfTable(name)));
    if (!outcome.tables().isEmpty()) {
      lines.add("Now call the class as the findings show.");
    } else if (outcome.failures().isEmpty()) {
      lines.add(
          "Wrote nothing: no finding names an inbox class. It is for Spring listeners that repeat a write to a relational database.");
    }
    return lines;
  }

  /** Returns a sentence for each file that was not added. */
  public List<String> failures() {
    return outcome.failures().stream().map(Printable::oneLine).toList();
  }

  private List<String> linesOfTable(String name) {
    List<InboxTable> tables =
        outcome.tables().stream().filter(table -> table.name().equals(name)).toList();
    List<String> lines = new ArrayList<>();
    lines.add(
        "The application does not start without this table"
            + (tables.stream().allMatch(InboxTable::followsHibernate)
                ? ", unless Hibernate's ddl-auto is update or create:"
                : ":"));
    lines.addAll(tables.get(0).statements());
    lines.add("In a script that runs at every start, such as schema.sql, use this instead:");
    lines.add(tables.get(0).repeatableStatement());
    return lines;
  }

  private String nameOf(String path) {
    return SitePaths.pathFrom(
        workingFolder.toAbsolutePath().normalize(), outcome.result().root(), path);
  }
}
