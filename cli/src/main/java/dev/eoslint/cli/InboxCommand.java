package dev.eoslint.cli;

import dev.eoslint.analyzer.check.CheckException;
import dev.eoslint.analyzer.fixer.InboxOutcome;
import dev.eoslint.analyzer.fixer.InboxWriter;
import dev.eoslint.analyzer.lint.LintRequest;
import dev.eoslint.analyzer.lint.Linter;
import dev.eoslint.analyzer.lint.SettingsException;
import dev.eoslint.analyzer.source.Notice;
import dev.eoslint.reports.InboxLines;
import dev.eoslint.reports.Printable;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.apache.commons.cli.Option;

/** Writes the inbox classes that the findings name. */
record InboxCommand(Supplier<Linter> linter, Surroundings surroundings) implements Command {
  private static final Option MIGRATION =
      Usage.option(
          "migration", "FILE", "Also write the statements that create the table to this new file.");

  private static final Usage USAGE =
      new Usage(
          "add-inbox",
          "[OPTIONS] [PATH...]",
          List.of(
              "Adds the class that lets a listener write to its database once.",
              "Writes each inbox class that a finding in the PATHs names, and prints the statements"
                  + " that create its table. It changes no existing file. The exit code is 3 if a file could"
                  + " not be written, else 0."),
          List.of(
              new Usage.OptionSection(
                  "Options",
                  List.of(
                      ClassesOption.CLASSES,
                      ClassPathOption.CLASSPATH,
                      Usage.HELP,
                      MIGRATION,
                      RunDetails.VERBOSE)),
              SettingsOptions.ANALYSIS_SECTION));

  @Override
  public Usage usage() {
    return USAGE;
  }

  @Override
  public ExitCode run(Arguments arguments)
      throws UsageException, SettingsException, CheckException, IOException {
    LintRequest request = new RequestReader(linter, surroundings).read(arguments);
    InboxWriter writer =
        new InboxWriter(linter.get(), request, file -> true)
            .withMigration(migration(arguments.value(MIGRATION), surroundings));
    InboxOutcome outcome;
    try (ProgressLine progress = ProgressLine.start(surroundings)) {
      outcome = writer.write(progress.listener());
    }
    new RunDetails(arguments, surroundings).ofVersions(outcome.result());
    for (Notice failure : outcome.result().failures()) {
      print(failure.site() + ": not checked: " + failure.message());
    }
    InboxLines lines = new InboxLines(outcome, surroundings.workingFolder());
    for (String line : lines.done()) {
      print(line);
    }
    for (String failure : lines.failures()) {
      print("error: " + failure);
    }
    return outcome.failures().isEmpty() && !outcome.result().incomplete()
        ? ExitCode.CLEAN
        : ExitCode.FAULT;
  }

  /** Returns the file that the value of {@code --migration} names. */
  static Optional<Path> migration(Optional<String> name, Surroundings surroundings)
      throws UsageException {
    return name.isEmpty()
        ? Optional.empty()
        : Optional.of(FormatChoice.path(name.get(), surroundings.workingFolder()));
  }

  private void print(String line) throws IOException {
    surroundings.out().write((Printable.lines(line) + "\n").getBytes(StandardCharsets.UTF_8));
  }
}
