package dev.eoslint.cli;

import dev.eoslint.analyzer.check.BaselineUpdate;
import dev.eoslint.analyzer.check.CheckException;
import dev.eoslint.analyzer.check.Checker;
import dev.eoslint.analyzer.lint.LintRequest;
import dev.eoslint.analyzer.lint.Linter;
import dev.eoslint.analyzer.lint.SettingsException;
import dev.eoslint.analyzer.source.Notice;
import dev.eoslint.reports.Printable;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.function.Supplier;
import org.apache.commons.cli.Option;

/** Accepts the current findings, or prunes the accepted ones. */
final class BaselineCommand implements Command {

  private static final Option PRUNE =
      Usage.flag("prune", "Remove stale entries and update the others, but add none.");

  private static final Usage USAGE =
      new Usage(
          "baseline",
          "[OPTIONS] [PATH...]",
          List.of(
              "Accepts the findings that fail 'check', so that only new ones do.",
              "Writes '.eoslint-baseline.jsonl' in the root; commit that file. Entries outside the"
                  + " PATHs, and those of rules that do not run, are kept. To accept other findings, name their rule with --select."),
          List.of(
              new Usage.OptionSection(
                  "Options",
                  List.of(
                      ClassesOption.CLASSES,
                      ClassPathOption.CLASSPATH,
                      Usage.HELP,
                      PRUNE,
                      RunDetails.VERBOSE)),
              SettingsOptions.BASELINE_SECTION));

  private final Supplier<Linter> linter;
  private final Surroundings surroundings;

  BaselineCommand(Supplier<Linter> linter, Surroundings surroundings) {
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
    LintRequest request = new RequestReader(linter, surroundings).read(arguments);
    BaselineUpdate update;
    try (ProgressLine progress = ProgressLine.start(surroundings)) {
      Checker checker = new Checker(linter.get(), request).withProgress(progress.listener());
      update = arguments.has(PRUNE) ? checker.pruneBaseline() : checker.acceptFindings();
    }
    new RunDetails(arguments, surroundings).ofVersions(update.result());
    for (Notice failure : update.result().failures()) {
      print(failure.site() + ": not checked: " + failure.message());
    }
    for (String warning : update.warnings()) {
      print(warning);
    }
    print(update.summary());
    return update.result().incomplete() ? ExitCode.FAULT : ExitCode.CLEAN;
  }

  private void print(String line) throws IOException {
    surroundings
        .forProse(surroundings.err())
        .write((Printable.lines(line) + "\n").getBytes(StandardCharsets.UTF_8));
  }
}
