package dev.eoslint.reports;

import dev.eoslint.analyzer.knowledge.names.Folders;
import dev.eoslint.analyzer.lint.LintResult;
import dev.eoslint.analyzer.lint.suppression.SuppressionInsertion;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.rule.Finding;
import dev.eoslint.analyzer.source.DeepStack;
import dev.eoslint.analyzer.source.FileKind;
import dev.eoslint.analyzer.source.path.FileNames;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** The last lines of a build that fails: why, and what to do next. The log has the findings. */
public final class BuildFailure {

  private static final String ABOUT_SUPPRESSIONS = "suppressions";
  private static final Pattern PLAIN_WORD = Pattern.compile("[\\w./:-]+");

  private final LintResult result;
  private final Path workingFolder;
  private final Commands commands;

  private BuildFailure(LintResult result, Path workingFolder, Commands commands) {
    this.result = result;
    this.workingFolder = workingFolder;
    this.commands = commands;
  }

  /** Returns a failure that advises Maven's goals, with paths from {@code workingFolder}. */
  public static BuildFailure inMaven(LintResult result, Path workingFolder) {
    return new BuildFailure(result, workingFolder, Commands.MAVEN);
  }

  /** Returns a failure that advises Gradle's tasks, with paths from {@code workingFolder}. */
  public static BuildFailure inGradle(LintResult result, Path workingFolder) {
    return new BuildFailure(result, workingFolder, Commands.GRADLE);
  }

  /** Returns why the build fails, in several lines; empty if it passes. */
  public Optional<String> message(Path report) {
    return message(report, result, /* failFast= */ true);
  }

  /**
   * Returns the same for one module of a {@code build}.
   *
   * @param failFast whether the first failure ends the build. Its first line is then all that a CI
   *     server may show, and so also counts the findings of the other modules
   */
  public Optional<String> message(Path report, LintResult build, boolean failFast) {
    List<String> lines =
        switch (result.verdict()) {
          case INCOMPLETE -> ofFaults();
          case FINDINGS -> ofFindings(report, build, failFast);
          case GAPS -> ofGaps();
          case STALE_BASELINE -> ofStaleEntries();
          case PASSED -> List.of();
        };
    return lines.stream().map(Printable::oneLine).reduce((upper, lower) -> upper + "\n" + lower);
  }

  private List<String> ofFaults() {
    List<String> lines =
        new ArrayList<>(List.of(SummaryLine.PART_NOT_CHECKED + ", so findings may be missing:"));
    result
        .gate()
        .failingFaults(result)
        .forEach(fault -> lines.add(line(fault.site(), fault.message())));
    lines.add("To let such a build pass, set 'failOnIncomplete' to false.");
    return lines;
  }

  private List<String> ofGaps() {
    List<String> lines =
        new ArrayList<>(List.of("eoslint could not check everything, and 'failOnGaps' is set:"));
    result.coverage().gaps().stream()
        .filter(result.gate()::fails)
        .forEach(gap -> lines.add(line(gap.site(), Wording.of(gap))));
    return lines;
  }

  private List<String> ofStaleEntries() {
    StaleEntries stale = new StaleEntries(result.failingEntries());
    List<String> lines = new ArrayList<>(List.of(StaleEntries.headingFor(result.gate())));
    stale.shown().forEach(entry -> lines.add("  " + entry.message()));
    stale.countOfOmitted().ifPresent(count -> lines.add("  " + count));
    lines.add(StaleEntries.advice(commands));
    return lines;
  }

  private List<String> ofFindings(Path report, LintResult build, boolean failFast) {
    List<Finding> failing =
        result.findings().stream()
            .filter(result.gate()::fails)
            .sorted(Finding.WORST_FIRST)
            .toList();
    Optional<String> others = ofOtherModules(build);
    List<String> lines = new ArrayList<>();
    lines.add(
        "eoslint found %s, and 'failOn' is '%s'.%s"
            .formatted(
                String.join(", ", MessageCounts.byCause(result).phrases()),
                result.gate().failOn().word(),
                others.filter(any -> failFast).map(" "::concat).orElse("")));
    others.filter(any -> !failFast).ifPresent(lines::add);
    if (!build.failingEntries().isEmpty()) {
      lines.add(StaleEntries.headingFor(build.gate()) + " " + StaleEntries.advice(commands));
    }
    lines.add(
        "The findings are listed above, and in the report '%s'.".formatted(report)
            + fixable(failing).map(" "::concat).orElse(""));
    failing.stream()
        .map(Finding::site)
        .filter(site -> site.isInCode() && !JarPlaces.contains(site))
        .findFirst()
        .ifPresent(site ->
            lines.add("To see why a line is reported: " + commands.whyPrefix() + argument(site)));
    lines.addAll(DeepStack.call(() -> suppressions(failing)));
    lines.add("To accept all current findings, and fail only on new ones: " + commands.baseline());
    return lines;
  }

  private String line(Site site, String text) {
    return site.file().equals(".") ? "  " + text : "  %s: %s".formatted(placeOf(site), text);
  }

  private Optional<String> ofOtherModules(LintResult build) {
    Set<Finding> own = Set.copyOf(result.unfolded());
    List<Finding> others =
        build.findings().stream().filter(each -> !own.containsAll(each.unfolded())).toList();
    return others.isEmpty()
        ? Optional.empty()
        : Optional.of(
            "Other modules have %s."
                .formatted(String.join(", ", MessageCounts.of(others, build).phrases())));
  }

  /** The fix of an info elsewhere would not make the build pass. */
  private Optional<String> fixable(List<Finding> failing) {
    Set<Site> sites = failing.stream().map(Finding::site).collect(Collectors.toSet());
    return SummaryLine.ofFixes(result.restrictedTo(sites::contains), commands);
  }

  /** Gives one example for each kind of file, since their comments differ. */
  private List<String> suppressions(List<Finding> failing) {
    Sources sources = new Sources(result);
    Set<Optional<FileKind>> kinds = new HashSet<>();
    List<String> lines = new ArrayList<>();
    for (Finding finding : failing) {
      String file = finding.site().file();
      if (takesComment(finding) && kinds.add(FileKind.of(file))) {
        sources
            .text(file)
            .flatMap(text -> SuppressionInsertion.of(finding, text))
            .ifPresent(comment ->
                lines.add(
                    "%s above line %s of %s: %s"
                        .formatted(
                            lines.isEmpty() ? "To accept a finding, add a comment, as" : "  or",
                            comment.line(),
                            Folders.name(file),
                            (comment.beforeReason() + "REASON" + comment.afterReason()).strip())));
      }
    }
    return lines;
  }

  /** A faulty suppression is mended, not suppressed in turn. */
  private boolean takesComment(Finding finding) {
    return !JarPlaces.contains(finding.site())
        && result.rules().stream()
            .noneMatch(rule ->
                rule.name().equals(finding.rule()) && rule.tags().contains(ABOUT_SUPPRESSIONS));
  }

  private String placeOf(Site site) {
    Path file = FileNames.resolve(result.root(), site.file());
    Path shown = file.startsWith(workingFolder) ? workingFolder.relativize(file) : file;
    return FileNames.toString(shown).replace(file.getFileSystem().getSeparator(), "/")
        + ":"
        + site.startLine();
  }

  /** The command is pasted into a shell, which must not interpret the name of a file. */
  private String argument(Site site) {
    String place = placeOf(site);
    return PLAIN_WORD.matcher(place).matches() ? place : "'" + place.replace("'", "'\\''") + "'";
  }
}
