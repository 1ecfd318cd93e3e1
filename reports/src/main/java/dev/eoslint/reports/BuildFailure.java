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

/** The last lines of a build that fails: why, and what to do next. The log has the causes. */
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

  /** Returns a failure that advises the command, with paths from {@code workingFolder}. */
  public static BuildFailure inCommand(LintResult result, Path workingFolder) {
    return new BuildFailure(result, workingFolder, Commands.COMMAND_LINE);
  }

  /** Returns why a run without a report fails, in several lines; empty if it passes. */
  public Optional<String> message() {
    return message(Optional.empty(), result, /* failFast= */ true);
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
    return message(Optional.of(report), build, failFast);
  }

  private Optional<String> message(Optional<Path> report, LintResult build, boolean failFast) {
    List<String> lines =
        switch (result.verdict()) {
          case INCOMPLETE -> ofFaults();
          case FINDINGS -> ofFindings(report, build, failFast);
          case GAPS ->
              List.of(
                  "eoslint could not check everything, and 'failOnGaps' is set. The places are listed above.");
          case STALE_BASELINE -> ofStaleEntries();
          case PASSED -> List.of();
        };
    return lines.stream().map(Printable::oneLine).reduce((upper, lower) -> upper + "\n" + lower);
  }

  /** A file that has a finding is accepted by the comment in that finding's fix. */
  private List<String> ofFaults() {
    String heading =
        SummaryLine.PART_NOT_CHECKED + ", so findings may be missing. The places are listed above.";
    FailureCauses causes = FailureCauses.of(result);
    boolean haveFindings = causes.faults().isEmpty() && causes.gaps().isEmpty();
    return haveFindings && result.gate().failOnIncomplete().isEmpty()
        ? List.of(heading)
        : List.of(heading, "To let such a build pass, set 'failOnIncomplete' to false.");
  }

  private List<String> ofStaleEntries() {
    StaleEntries stale = new StaleEntries(result.failingEntries());
    List<String> lines = new ArrayList<>(List.of(StaleEntries.headingFor(result.gate())));
    stale.shown().forEach(entry -> lines.add("  " + entry.message()));
    stale.countOfOmitted().ifPresent(count -> lines.add("  " + count));
    lines.add(StaleEntries.advice(commands));
    return lines;
  }

  private List<String> ofFindings(Optional<Path> report, LintResult build, boolean failFast) {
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
        "The findings are listed above%s."
                .formatted(report.map(", and in the report '%s'"::formatted).orElse(""))
            + fixable(failing).map(" "::concat).orElse(""));
    failing.stream()
        .map(Finding::site)
        .filter(site -> site.isInCode() && !JarPlaces.contains(site))
        .findFirst()
        .ifPresent(site ->
            lines.add("To see why a line is reported: " + commands.whyPrefix() + argument(site)));
    lines.addAll(DeepStack.call(() -> waysToAccept(failing)));
    return lines;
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

  /**
   * Returns how to accept the findings whose messages do not say it: a comment for each kind of
   * file, since their comments differ, or the baseline if one of the files takes none.
   */
  private List<String> waysToAccept(List<Finding> failing) {
    Sources sources = new Sources(result);
    Set<Optional<FileKind>> kinds = new HashSet<>();
    List<String> lines = new ArrayList<>();
    for (FindingGroup message : FindingGroup.of(failing, sources)) {
      Finding finding = message.first();
      String file = finding.site().file();
      Optional<FileKind> kind = FileKind.of(file);
      if (!result.gate().fails(finding)
          || message.tellsHowToAccept()
          || (takesComment(finding) && kinds.contains(kind))) {
        continue;
      }
      Optional<SuppressionInsertion> comment =
          takesComment(finding)
              ? sources.text(file).flatMap(text -> SuppressionInsertion.of(finding, text))
              : Optional.empty();
      if (comment.isEmpty()) {
        return List.of(
            "To accept all current findings, and fail only on new ones: " + commands.baseline());
      }
      kinds.add(kind);
      lines.add(
          "%s above line %s of %s: %s"
              .formatted(
                  lines.isEmpty() ? "To accept a finding, add a comment, as" : "  or",
                  comment.get().line(),
                  Folders.name(file),
                  (comment.get().beforeReason() + "REASON" + comment.get().afterReason()).strip()));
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
