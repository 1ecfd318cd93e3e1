package dev.eoslint.cli;

import dev.eoslint.analyzer.check.CheckException;
import dev.eoslint.analyzer.fixer.FileChange;
import dev.eoslint.analyzer.fixer.FixOutcome;
import dev.eoslint.analyzer.fixer.Fixer;
import dev.eoslint.analyzer.lint.LintRequest;
import dev.eoslint.analyzer.lint.LintResult;
import dev.eoslint.analyzer.lint.Linter;
import dev.eoslint.analyzer.lint.SettingsException;
import dev.eoslint.analyzer.source.Notice;
import dev.eoslint.reports.FixLines;
import dev.eoslint.reports.Printable;
import dev.eoslint.reports.ReportFormat;
import dev.eoslint.reports.UnifiedDiff;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.apache.commons.cli.Option;

/** Applies automatic fixes, or prints them as a diff. */
final class FixCommand implements Command {

  private static final Option DIFF =
      Usage.flag("diff", "Print the changes as a unified diff, and write nothing.");
  private static final Option UNSAFE =
      Usage.flag(
          "unsafe",
          "Also apply the fixes that reach other clients or need a decision. Review them.");
  private static final Option NO_BASELINE =
      Usage.flag("no-baseline", "Also fix the findings that the baseline accepts.");

  private static final Usage USAGE =
      new Usage(
          "fix",
          "[OPTIONS] [PATH...]",
          List.of(
              "Applies the safe automatic fixes, and reports the findings that remain.",
              "It fixes what fails 'check', and the rules that --select names. Only files in the PATHs are changed. The exit code is that of 'check' on the fixed files, or 3 if a file could not be written. With --diff it is 1 if there are changes, else 0."),
          List.of(
              new Usage.OptionSection(
                  "Options",
                  List.of(
                      ClassesOption.CLASSES,
                      ClassPathOption.CLASSPATH,
                      DIFF,
                      Usage.HELP,
                      Layout.OPTION,
                      NO_BASELINE,
                      CheckCommand.SHOW_INFOS,
                      UNSAFE,
                      RunDetails.VERBOSE)),
              SettingsOptions.SECTION));

  private final Supplier<Linter> linter;
  private final Surroundings surroundings;

  FixCommand(Supplier<Linter> linter, Surroundings surroundings) {
    this.linter = linter;
    this.surroundings = surroundings;
  }

  @Override
  public Usage usage() {
    return USAGE;
  }

  @Override
  public ExitCode run(Arguments arguments)
      throws UsageException, SettingsException, CheckException, IOException {
    long start = System.nanoTime();
    LintRequest request = new RequestReader(linter, surroundings).read(arguments);
    Fixer fixer =
        new Fixer(
            linter.get(),
            request,
            new Fixer.Options(arguments.has(UNSAFE), !arguments.has(NO_BASELINE), file -> true));
    boolean writes = !arguments.has(DIFF);
    FixOutcome outcome;
    try (ProgressLine progress = ProgressLine.start(surroundings)) {
      outcome = writes ? fixer.fix(progress.listener()) : fixer.preview(progress.listener());
    }
    new RunDetails(arguments, surroundings).ofVersions(outcome.remaining());
    ExitCode exitCode =
        writes ? reportRemaining(outcome.remaining(), start, arguments) : printDiff(outcome);
    FixLines lines = new FixLines(outcome, writes, surroundings.workingFolder());
    for (String line : Stream.concat(lines.fixed().stream(), lines.notFixed().stream()).toList()) {
      tell(line);
    }
    for (String failure : lines.failures()) {
      tell("error: " + failure);
    }
    tell(lines.summary());
    boolean faulty = outcome.remaining().notices().stream().anyMatch(Notice::isFault);
    return outcome.failures().isEmpty() && !faulty ? exitCode : ExitCode.FAULT;
  }

  private ExitCode reportRemaining(LintResult result, long start, Arguments arguments)
      throws IOException {
    new ReportWriter(
            surroundings,
            ColorChoice.AUTO.style(surroundings),
            Duration.ofNanos(System.nanoTime() - start),
            new ReportWriter.View(
                /* listGaps= */ false,
                arguments.has(CheckCommand.SHOW_INFOS),
                /* quiet= */ false,
                arguments.has(RunDetails.VERBOSE),
                /* statistics= */ false))
        .print(result, List.of(new FormatChoice<>(ReportFormat.TEXT, Optional.empty())));
    return ExitCode.of(result.verdict());
  }

  private ExitCode printDiff(FixOutcome outcome) throws IOException {
    for (FileChange change : outcome.changes()) {
      surroundings.out().write(new UnifiedDiff(change).text().getBytes(change.charset()));
    }
    surroundings.out().flush();
    for (Notice failure : outcome.remaining().failures()) {
      tell(Printable.lines(failure.site() + ": not checked: " + failure.message()));
    }
    if (outcome.remaining().incomplete()) {
      return ExitCode.FAULT;
    }
    return outcome.changes().isEmpty() ? ExitCode.CLEAN : ExitCode.FINDINGS;
  }

  private void tell(String line) throws IOException {
    surroundings.forProse(surroundings.err()).write((line + "\n").getBytes(StandardCharsets.UTF_8));
  }
}
