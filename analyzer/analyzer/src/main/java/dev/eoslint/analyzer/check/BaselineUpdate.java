package dev.eoslint.analyzer.check;

import dev.eoslint.analyzer.lint.LintResult;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.source.Notice;
import dev.eoslint.analyzer.source.path.FileNames;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * What updating a baseline did.
 *
 * @param file the baseline
 * @param entries how many entries it has now
 * @param added how many findings were accepted
 * @param removed how many stale entries were dropped
 * @param leftOpen how many findings were not accepted, since they do not fail the build
 * @param result the analysis; if it is incomplete or lacks Kotlin classes, no entry was dropped
 */
public record BaselineUpdate(
    Path file, int entries, int added, int removed, int leftOpen, LintResult result) {

  /**
   * Returns a line for each piece of code that was not read, apart from the failures of the result.
   */
  public List<String> warnings() {
    Set<Site> failed = result.failures().stream().map(Notice::site).collect(Collectors.toSet());
    return result.coverage().failingGaps().stream()
        .filter(gap -> !failed.contains(gap.site()))
        .map(gap -> "%s: not checked: %s %s".formatted(gap.site(), gap.reason(), gap.remedy()))
        .toList();
  }

  /** Returns one line for the user. */
  public String summary() {
    return "%s: %s %s (%s added, %s removed).%s%s"
        .formatted(
            FileNames.toString(file),
            entries,
            entries == 1 ? "entry" : "entries",
            added,
            removed,
            leftOpenNote(),
            shortfall());
  }

  private String leftOpenNote() {
    return switch (leftOpen) {
      case 0 -> "";
      case 1 -> " 1 finding does not fail the build, and was not added.";
      default -> " %s findings do not fail the build, and were not added.".formatted(leftOpen);
    };
  }

  private String shortfall() {
    int gaps = result.coverage().gaps().size();
    if (!RunScope.isComplete(result)) {
      return " Part of the project was not checked, so all old entries were kept. The findings of that part were not added.";
    }
    return gaps == 0
        ? ""
        : " %s %s not checked, so the baseline lacks any finding there. A check lists %s."
            .formatted(gaps, gaps == 1 ? "place was" : "places were", gaps == 1 ? "it" : "them");
  }
}
