package dev.eoslint.reports;

import dev.eoslint.analyzer.fixer.InboxOutcome;
import dev.eoslint.analyzer.model.Internal;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * Tells people which inbox classes were added, line by line.
 *
 * @param workingFolder files below it are named relative to it, others by their absolute paths
 */
@Internal
public record InboxLines(InboxOutcome outcome, Path workingFolder) {

  /** Returns a line for each file, and what to do next. */
  public List<String> done() {
    List<String> lines = new ArrayList<>();
    outcome
        .written()
        .forEach(file -> lines.add((file.isNew() ? "Wrote " : "Added to ") + nameOf(file.path())));
    outcome.existing().forEach(path -> lines.add("Kept " + nameOf(path)));
    if (!lines.isEmpty()) {
      lines.add("Now call the class as the findings show.");
    } else if (outcome.failures().isEmpty()) {
      lines.add(
          "Wrote nothing: no finding names an inbox class. It is for Spring listeners that repeat a write to a relational database.");
    }
    return lines;
  }

  /** Returns what the user must do before the class works. */
  public List<String> steps() {
    return outcome.steps().stream().map(Printable::oneLine).toList();
  }

  /** Returns a sentence for each class that was not added. */
  public List<String> failures() {
    return outcome.failures().stream().map(Printable::oneLine).toList();
  }

  private String nameOf(String path) {
    return SitePaths.pathFrom(
        workingFolder.toAbsolutePath().normalize(), outcome.result().root(), path);
  }
}
