package dev.eoslint.analyzer.check;

import dev.eoslint.analyzer.lint.LintResult;
import dev.eoslint.analyzer.source.path.FileNames;
import java.nio.file.Path;

/**
 * What updating a baseline did.
 *
 * @param file the baseline
 * @param entries how many entries it has now
 * @param added how many findings were accepted
 * @param removed how many stale entries were dropped
 * @param result the analysis; if it is incomplete, no entry was dropped
 */
public record BaselineUpdate(Path file, int entries, int added, int removed, LintResult result) {

  /** Returns one line for the user. */
  public String summary() {
    return "%s: %s %s (%s added, %s removed).%s"
        .formatted(
            FileNames.toString(file),
            entries,
            entries == 1 ? "entry" : "entries",
            added,
            removed,
            result.incomplete()
                ? " The analysis is incomplete, so all old entries were kept."
                : "");
  }
}
