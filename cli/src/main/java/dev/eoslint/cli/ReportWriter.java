package dev.eoslint.cli;

import dev.eoslint.analyzer.lint.Gate;
import dev.eoslint.analyzer.lint.LintResult;
import dev.eoslint.reports.BuildFailure;
import dev.eoslint.reports.BuildSummary;
import dev.eoslint.reports.Commands;
import dev.eoslint.reports.ConsoleReport;
import dev.eoslint.reports.ConsoleStyle;
import dev.eoslint.reports.ReportFormat;
import dev.eoslint.reports.ReportOptions;
import dev.eoslint.reports.StatisticsReport;
import java.io.IOException;
import java.io.OutputStream;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Writes one result in the formats that the user asks for. */
final class ReportWriter {

  private final Surroundings surroundings;
  private final ConsoleStyle style;
  private final Duration elapsed;
  private final View view;
  private final ReportOptions options;

  /** What the console shows; each is an option of {@link CheckCommand}. */
  record View(
      boolean listGaps, boolean listInfos, boolean quiet, boolean verbose, boolean statistics) {

    /**
     * Returns whether only what fails is listed: in a log, unless an option asks for another view.
     */
    boolean isBrief(Layout layout) {
      return layout == Layout.LOG && !(listGaps || listInfos || verbose || statistics);
    }
  }

  /**
   * Creates a writer.
   *
   * @param style how text on standard output looks
   * @param elapsed how long the run took
   */
  ReportWriter(Surroundings surroundings, ConsoleStyle style, Duration elapsed, View view) {
    this.surroundings = surroundings;
    this.style = style;
    this.elapsed = elapsed;
    this.view = view;
    this.options = new ReportOptions(ToolVersion.number(), surroundings.workingFolder());
  }

  /** Writes the report that is meant for a file. */
  void render(LintResult result, ReportFormat format, OutputStream file) throws IOException {
    format.report(options).write(result, file);
  }

  /**
   * Prints the report that goes to no file; notices and the summary always go to standard error.
   *
   * @throws IOException when standard output or standard error cannot be written
   */
  void print(LintResult result, List<FormatChoice<ReportFormat>> choices) throws IOException {
    Optional<ReportFormat> standardOutput =
        choices.stream()
            .filter(choice -> choice.file().isEmpty())
            .map(FormatChoice::format)
            .findFirst();
    boolean textOnOutput = standardOutput.equals(Optional.of(ReportFormat.TEXT));
    if (standardOutput.isPresent() && !textOnOutput) {
      standardOutput.get().report(options).write(result, surroundings.out());
    }
    if (view.statistics()) {
      new StatisticsReport()
          .write(
              result,
              textOnOutput || standardOutput.isEmpty() ? surroundings.out() : surroundings.err());
    }
    console(result)
        .write(
            result,
            textOnOutput && !view.statistics()
                ? surroundings.forProse(surroundings.out())
                : OutputStream.nullOutputStream());
    if (view.isBrief(surroundings.layout())) {
      printClosingLines(result, textOnOutput);
    }
  }

  /** Prints the lines that end a log. They stay whole, however narrow it is. */
  private void printClosingLines(LintResult result, boolean findingsAreAbove) throws IOException {
    if (!view.quiet()) {
      surroundings.tell(new BuildSummary(result, Commands.COMMAND_LINE).lines());
    }
    if (findingsAreAbove || result.verdict() != Gate.Verdict.FINDINGS) {
      surroundings.tell(
          BuildFailure.inCommand(result, surroundings.workingFolder()).message().stream().toList());
    }
  }

  private ConsoleReport console(LintResult result) {
    ConsoleReport report =
        new ConsoleReport(
            style,
            surroundings.workingFolder(),
            surroundings.forProse(surroundings.err()),
            Optional.of(elapsed));
    if (view.isBrief(surroundings.layout())) {
      return report.onlyFailures();
    } else if (view.quiet()) {
      report = report.quiet();
    } else if (view.verbose()) {
      report = report.verbose();
    }
    if (view.listInfos()) {
      report = report.withAllInfos();
    }
    if (view.listGaps()) {
      return report.withGapList();
    }
    return result.gate().failOnGaps() ? report.withFailingGapList() : report;
  }
}
