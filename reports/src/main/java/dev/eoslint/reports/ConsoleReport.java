package dev.eoslint.reports;

import dev.eoslint.analyzer.lint.Gate;
import dev.eoslint.analyzer.lint.LintResult;
import dev.eoslint.analyzer.model.Api;
import dev.eoslint.analyzer.model.CoverageGap;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.rule.Finding;
import dev.eoslint.analyzer.rule.RelatedSite;
import dev.eoslint.analyzer.rule.Severity;
import dev.eoslint.analyzer.source.Notice;
import java.io.IOException;
import java.io.OutputStream;
import java.io.OutputStreamWriter;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * The result for people: findings go to the output, notices and the summary to a second stream, so
 * that a pipe gets nothing but findings.
 */
@Api
public final class ConsoleReport implements Report {

  private final ConsoleStyle style;
  private final Path workingFolder;
  private final OutputStream diagnostics;
  private final Optional<Duration> elapsed;
  private final Predicate<CoverageGap> listed;
  private final Detail detail;
  private final Commands commands;
  private final boolean allInfos;

  private enum Detail {
    FAILURES,
    QUIET,
    NORMAL,
    VERBOSE
  }

  /**
   * Creates the report.
   *
   * @param workingFolder paths of files below this folder are printed relative to it, others as
   *     absolute paths
   * @param diagnostics where notices and the summary go; stays open
   * @param elapsed how long the run took; left out of the summary when empty
   */
  @Api
  public ConsoleReport(
      ConsoleStyle style,
      Path workingFolder,
      OutputStream diagnostics,
      Optional<Duration> elapsed) {
    this(
        style,
        workingFolder,
        diagnostics,
        elapsed,
        gap -> false,
        Detail.NORMAL,
        Commands.COMMAND_LINE,
        /* allInfos= */ style == ConsoleStyle.PLAIN);
  }

  private ConsoleReport(
      ConsoleStyle style,
      Path workingFolder,
      OutputStream diagnostics,
      Optional<Duration> elapsed,
      Predicate<CoverageGap> listed,
      Detail detail,
      Commands commands,
      boolean allInfos) {
    this.allInfos = allInfos;
    this.commands = commands;
    this.detail = detail;
    this.style = style;
    this.workingFolder = workingFolder.toAbsolutePath().normalize();
    this.diagnostics = diagnostics;
    this.elapsed = elapsed;
    this.listed = listed;
  }

  /** Returns a report that lists each coverage gap instead of the three that matter most. */
  public ConsoleReport withGapList() {
    return new ConsoleReport(
        style, workingFolder, diagnostics, elapsed, gap -> true, detail, commands, allInfos);
  }

  /** Returns a report that lists each coverage gap that is not advisory. */
  public ConsoleReport withFailingGapList() {
    return new ConsoleReport(
        style,
        workingFolder,
        diagnostics,
        elapsed,
        gap -> !gap.kind().isAdvisory(),
        detail,
        commands,
        allInfos);
  }

  /** Returns a report that lists every info. The plain style always does, since scripts read it. */
  public ConsoleReport withAllInfos() {
    return new ConsoleReport(
        style, workingFolder, diagnostics, elapsed, listed, detail, commands, /* allInfos= */ true);
  }

  /** Returns a report whose second stream gets only the listed gaps and what was not analyzed. */
  public ConsoleReport quiet() {
    return new ConsoleReport(
        style, workingFolder, diagnostics, elapsed, listed, Detail.QUIET, commands, allInfos);
  }

  /** Returns a report of only the {@link FailureCauses}, for a log with a {@link BuildSummary}. */
  public ConsoleReport onlyFailures() {
    return new ConsoleReport(
        style, workingFolder, diagnostics, elapsed, listed, Detail.FAILURES, commands, allInfos);
  }

  /** Returns a report that prints every finding in full, and lists each stale baseline entry. */
  public ConsoleReport verbose() {
    return new ConsoleReport(
        style,
        workingFolder,
        diagnostics,
        elapsed,
        listed,
        Detail.VERBOSE,
        commands,
        /* allInfos= */ true);
  }

  /** Returns a report whose hints name the tasks of the Gradle plugin instead of the command. */
  public ConsoleReport forGradle() {
    return new ConsoleReport(
        style, workingFolder, diagnostics, elapsed, listed, detail, Commands.GRADLE, allInfos);
  }

  @Api
  @Override
  public void write(LintResult result, OutputStream out) throws IOException {
    write(result, out, finding -> true);
  }

  /**
   * Writes the report of one of several checks that share a log.
   *
   * @param isNew is asked once for each finding to print; those that it rejects are only counted
   */
  public void write(LintResult result, OutputStream out, Predicate<Finding> isNew)
      throws IOException {
    Writer findings = new OutputStreamWriter(out, StandardCharsets.UTF_8);
    Writer rest = new OutputStreamWriter(diagnostics, StandardCharsets.UTF_8);
    Printer printer = new Printer(result, findings, rest);
    if (detail == Detail.FAILURES) {
      printer.printCauses(isNew);
    } else {
      printer.print(isNew);
    }
  }

  private final class Printer {

    private final LintResult result;

    private final Writer findings;
    private final Writer rest;
    private final Sources sources;
    private final Palette palette = new Palette(style == ConsoleStyle.COLORED_FRAMES);

    Printer(LintResult result, Writer findings, Writer rest) {
      this.result = result;

      this.findings = findings;
      this.rest = rest;
      this.sources = new Sources(result);
    }

    /** Prints the causes of a failure, and the notes that may explain them. */
    void printCauses(Predicate<Finding> isNew) throws IOException {
      if (result.verdict() == Gate.Verdict.PASSED) {
        return;
      }
      FailureCauses causes = FailureCauses.of(result);
      printNew(causes.findings(), isNew);
      findings.flush();
      for (CoverageGap gap : causes.gaps()) {
        rest.write(line(gap));
      }
      for (Notice notice : result.notices()) {
        if (notice.isProminent() || causes.faults().contains(notice)) {
          rest.write(line(notice));
        }
      }
      rest.flush();
    }

    void print(Predicate<Finding> isNew) throws IOException {
      boolean infosFail = result.gate().failOn().includes(Severity.INFO);
      ShownFindings shown = new ShownFindings(result, allInfos || infosFail);
      printNew(shown.list(), isNew);
      findings.write(shown.countOfOmitted(commands).map(line -> line + "\n\n").orElse(""));
      findings.flush();
      List<CoverageGap> gaps = shownGaps();
      if (detail == Detail.QUIET) {
        printFailures(gaps);
        rest.flush();
        return;
      }
      NamedItems items = isByPlace() ? NamedItems.byPlace(result) : new NamedItems(result);
      printNotices(
          notice -> isRepeated(notice, gap -> gaps.contains(gap) || items.haveLineAt(gap.site())));
      for (String line : items.lines(this::describe)) {
        rest.write(line + "\n");
      }
      printGaps(gaps, items);
      rest.write(MainCheckCounts.of(result).map(line -> line + "\n").orElse(""));
      rest.write(SummaryLine.ofFixes(result, commands).map(line -> line + "\n").orElse(""));
      MessageCounts counts =
          isByPlace() ? MessageCounts.byFinding(result) : MessageCounts.byCause(result);
      rest.write(SummaryLine.of(result, counts, elapsed, commands) + "\n");
      rest.flush();
    }

    private void printNew(List<Finding> shown, Predicate<Finding> isNew) throws IOException {
      List<Finding> fresh = shown.stream().filter(isNew).toList();
      printFindings(fresh);
      int repeated = shown.size() - fresh.size();
      if (repeated > 0) {
        findings.write(
            "Shown by an earlier check: " + Wording.counted(repeated, "finding") + ".\n");
      }
    }

    private boolean isByPlace() {
      return style == ConsoleStyle.PLAIN || detail == Detail.VERBOSE;
    }

    private void printFindings(List<Finding> fresh) throws IOException {
      if (style == ConsoleStyle.PLAIN) {
        for (Finding finding : fresh) {
          findings.write(line(finding));
        }
      } else if (detail == Detail.VERBOSE) {
        for (Finding finding : fresh) {
          findings.write(
              block(
                  new FindingGroup(List.of(finding)), Background.whole(finding), Paragraph::text));
        }
      } else {
        Map<String, String> printed = new HashMap<>();
        for (FindingGroup group : FindingGroup.of(fresh, sources)) {
          // A finding that fails can have parts that do not.
          if (detail != Detail.FAILURES || result.gate().fails(group.first())) {
            findings.write(block(group, Background.brief(group), part -> part.textAfter(printed)));
          }
        }
      }
    }

    /** Even a quiet run says what makes it fail. */
    private void printFailures(List<CoverageGap> gaps) throws IOException {
      for (Notice failure : result.failures()) {
        if (!isRepeated(failure, gaps::contains)) {
          rest.write(line(failure));
        }
      }
      for (CoverageGap gap : gaps) {
        rest.write(line(gap));
      }
      if (!result.failingEntries().isEmpty()) {
        printPruneAdvice();
      }
    }

    private void printNotices(Predicate<Notice> repeated) throws IOException {
      StaleEntries stale = new StaleEntries(result);
      Set<Notice> omitted = detail == Detail.VERBOSE ? Set.of() : Set.copyOf(stale.omitted());
      for (Notice notice : result.notices()) {
        if (!omitted.contains(notice) && !repeated.test(notice)) {
          rest.write(line(notice));
        }
      }
      if (!omitted.isEmpty()) {
        rest.write(stale.countOfOmitted().orElseThrow() + " To list all, run with --verbose.\n");
      }
      if (!stale.all().isEmpty()) {
        printPruneAdvice();
      }
    }

    private void printPruneAdvice() throws IOException {
      rest.write(
          !result.failingEntries().isEmpty()
              ? StaleEntries.headingFor(result.gate()) + " " + StaleEntries.advice(commands) + "\n"
              : "To prune the baseline: " + commands.prune() + "\n");
    }

    /** Returns the gaps that get a line: the main ones, and those that were asked for. */
    private List<CoverageGap> shownGaps() {
      List<CoverageGap> shown = new ArrayList<>();
      if (detail != Detail.QUIET) {
        shown.addAll(MainGaps.of(result).stream().filter(listed.negate()).toList());
      }
      GapCause.of(result.coverage().gaps().stream().filter(listed).toList())
          .forEach(cause -> shown.addAll(cause.gaps()));
      return shown;
    }

    private void printGaps(List<CoverageGap> shown, NamedItems items) throws IOException {
      for (CoverageGap gap : shown) {
        rest.write(line(gap));
      }
      List<CoverageGap> gaps = result.coverage().gaps();
      Set<CoverageGap> printed = Set.copyOf(shown);
      List<CoverageGap> unlisted =
          gaps.stream().filter(gap -> !printed.contains(gap) && !items.standFor(gap)).toList();
      rest.write(
          SummaryLine.ofUnlisted(unlisted, gaps)
              .map(line -> line + " To list all, run with --show-gaps.\n")
              .orElse(""));
    }

    /** Returns whether the gaps of a failure are printed, which say the same and add the remedy. */
    private boolean isRepeated(Notice notice, Predicate<CoverageGap> printed) {
      if (style == ConsoleStyle.PLAIN
          || notice.level() != Notice.Level.INCOMPLETE
          || notice.isFault()) {
        return false;
      }
      List<CoverageGap> here =
          result.coverage().failingGaps().stream()
              .filter(gap -> gap.site().equals(notice.site()))
              .toList();
      return !here.isEmpty() && here.stream().allMatch(printed);
    }

    private String describe(NamedItems.Group group) {
      Optional<FindingGroup> review = group.review().map(ListenerReview::asGroup);
      if (review.isPresent()) {
        return block(
                    review.get(),
                    group.label(),
                    group.checks(),
                    Background.brief(review.get()),
                    Paragraph::text)
                .stripTrailing()
            + "\n";
      }
      return "%s: %s: %s [%s]"
              .formatted(
                  position(group.site()),
                  group.label(),
                  commands.inFix(group.text()),
                  group.checks())
          + (style == ConsoleStyle.PLAIN ? "" : group.code());
    }

    /** Returns the label of what was not checked. Scripts match the plain style's own word. */
    private String notChecked(String inPlainStyle) {
      return style == ConsoleStyle.PLAIN ? inPlainStyle : "not checked";
    }

    private String line(CoverageGap gap) {
      return "%s: %s: %s [%s]\n"
          .formatted(
              position(gap.site()),
              notChecked("gap"),
              Printable.oneLine(Wording.of(gap)),
              Wording.of(gap.kind()));
    }

    private String line(Finding finding) {
      return "%s: %s: %s [%s]\n"
          .formatted(
              position(finding.site()),
              finding.severity().word(),
              Printable.oneLine(commands.inFix(Wording.withSteps(finding))),
              finding.rule());
    }

    private String line(Notice notice) {
      return "%s: %s: %s\n"
          .formatted(
              position(notice.site()),
              notice.level() == Notice.Level.INCOMPLETE ? notChecked("incomplete") : "note",
              Printable.oneLine(notice.message()));
    }

    private String block(
        FindingGroup group, Background background, Function<Paragraph, String> text) {
      return block(group, group.severity().word(), group.first().rule(), background, text);
    }

    private String block(
        FindingGroup group,
        String label,
        String name,
        Background background,
        Function<Paragraph, String> text) {
      // The stream knows the width of the terminal, and wraps the lines.
      MessageBody.Layout layout =
          new MessageBody.Layout(
              palette,
              commands,
              Integer.MAX_VALUE,
              /* quotesSource= */ true,
              (places, names) -> places.stream().map(this::labelled).toList());
      return "%s: %s [%s]\n%s\n%s\n"
          .formatted(
              palette.strong(position(group.site())),
              palette.severity(group.severity(), label),
              name,
              palette.strong(Printable.oneLine(group.message())),
              new MessageBody(group, sources, layout)
                  .paragraphs(background).stream().map(text).collect(Collectors.joining()));
    }

    private String labelled(RelatedSite place) {
      return position(place.site()) + ": " + Printable.oneLine(place.label());
    }

    private String position(Site site) {
      return SitePaths.positionFrom(workingFolder, result.root(), site);
    }
  }
}
