package dev.eoslint.reports;

import dev.eoslint.analyzer.fix.Fix;
import dev.eoslint.analyzer.fix.Fixes;
import dev.eoslint.analyzer.fixer.FixOutcome;
import dev.eoslint.analyzer.lint.LintResult;
import dev.eoslint.analyzer.rule.Finding;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Tells people what fixing did, line by line. */
public final class FixLines {

  private final FixOutcome outcome;
  private final boolean written;

  private final Path workingFolder;

  /**
   * Creates the lines of an outcome.
   *
   * @param written false for a preview
   * @param workingFolder files below it are named relative to it, others by their absolute paths
   */
  public FixLines(FixOutcome outcome, boolean written, Path workingFolder) {
    this.outcome = outcome;
    this.written = written;

    this.workingFolder = workingFolder.toAbsolutePath().normalize();
  }

  /** Returns a line for each fix, and one for its risk if it is unsafe. */
  public List<String> fixed() {
    List<String> lines = new ArrayList<>();
    for (FixOutcome.Fixed each : outcome.fixed()) {
      lines.add(about(each.finding(), written ? "fixed" : "would fix", each.fix().title() + "."));
      each.fix().risk().ifPresent(risk -> lines.add("  review: " + Printable.oneLine(risk)));
    }
    return lines;
  }

  /** Returns a line for each finding that has a fix and still stays, with the reason. */
  public List<String> notFixed() {
    LintResult remaining = outcome.remaining();
    Map<Finding, String> reasons = new TreeMap<>();
    for (Finding finding : remaining.findings()) {
      remaining
          .fixes()
          .askedFor(finding)
          .flatMap(Fix::risk)
          .ifPresent(risk -> reasons.put(finding, "The fix is unsafe. " + risk));
      remaining.fixes().faultOf(finding).ifPresent(fault -> reasons.put(finding, fault.message()));
    }
    outcome
        .skipped()
        .forEach(
            each -> reasons.put(each.finding(), "The fix was skipped: " + each.reason() + "."));
    return reasons.entrySet().stream()
        .map(each -> about(each.getKey(), "not fixed", each.getValue()))
        .toList();
  }

  /** Returns a sentence for each file that was left alone. */
  public List<String> failures() {
    return outcome.failures().entrySet().stream()
        .map(failure ->
            Printable.oneLine(
                "'%s' was left as it is: %s.".formatted(failure.getKey(), failure.getValue())))
        .toList();
  }

  /** Returns the closing line. */
  public String summary() {
    return counts() + notAskedFor();
  }

  private String notAskedFor() {
    Fixes fixes = outcome.remaining().fixes();
    String rules =
        outcome.remaining().findings().stream()
            .filter(finding -> fixes.askedFor(finding).isEmpty() && fixes.of(finding).isPresent())
            .map(Finding::rule)
            .distinct()
            .sorted()
            .collect(Collectors.joining(", "));
    return rules.isEmpty()
        ? ""
        : " To fix what does not fail the build, select its rule: %s.".formatted(rules);
  }

  private String counts() {
    if (outcome.fixed().isEmpty()) {
      return written ? "Fixed nothing." : "Would fix nothing.";
    }
    return "%s %s in %s."
        .formatted(
            written ? "Fixed" : "Would fix",
            Wording.counted(outcome.fixed().size(), "finding"),
            Wording.counted(outcome.changes().size(), "file"));
  }

  private String about(Finding finding, String verb, String text) {
    return "%s: %s [%s] %s"
        .formatted(
            SitePaths.positionFrom(workingFolder, outcome.remaining().root(), finding.site()),
            verb,
            finding.rule(),
            Printable.oneLine(text));
  }
}
