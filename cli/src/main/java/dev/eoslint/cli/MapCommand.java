package dev.eoslint.cli;

import dev.eoslint.analyzer.check.CheckException;
import dev.eoslint.analyzer.check.Checker;
import dev.eoslint.analyzer.check.Comparison;
import dev.eoslint.analyzer.lint.LintRequest;
import dev.eoslint.analyzer.lint.LintResult;
import dev.eoslint.analyzer.lint.Linter;
import dev.eoslint.analyzer.lint.ProjectFolders;
import dev.eoslint.analyzer.lint.SettingsException;
import dev.eoslint.analyzer.source.Notice;
import dev.eoslint.analyzer.source.path.FileNames;
import dev.eoslint.reports.Commands;
import dev.eoslint.reports.CommittedMap;
import dev.eoslint.reports.MapFormat;
import dev.eoslint.reports.MapSummary;
import dev.eoslint.reports.Printable;
import dev.eoslint.reports.Report;
import dev.eoslint.reports.ReportOptions;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.apache.commons.cli.Option;

/** Writes the map of guarantees, or checks the committed one. */
record MapCommand(Supplier<Linter> linter, Surroundings surroundings) implements Command {

  private static final Option FORMAT =
      Usage.option(
          "format",
          "NAME[=FILE]",
          "The map to standard output or to a file: "
              + String.join(", ", MapFormat.words())
              + ". Repeatable. Default: text.");

  private static final Option CHECK =
      Usage.flag(
          "check",
          "Write nothing, and fail if the file of --format markdown=FILE is stale. Default file: '"
              + MapFormat.MARKDOWN.fileName()
              + "' in the root.");

  private static final Usage USAGE =
      new Usage(
          "map",
          "[OPTIONS] [PATH...]",
          List.of(
              "Shows what each pipeline guarantees, and where exactly-once ends.",
              "The Markdown map has no line numbers and is meant to be committed. The HTML map is"
                  + " one offline page that also shows the reasons and the findings."),
          List.of(
              new Usage.OptionSection(
                  "Options",
                  List.of(
                      CHECK,
                      ClassesOption.CLASSES,
                      ClassPathOption.CLASSPATH,
                      FORMAT,
                      Usage.HELP,
                      CheckCommand.SHOW_GAPS,
                      RunDetails.VERBOSE)),
              SettingsOptions.VERDICT_SECTION,
              ExitCode.section(
                  "The map was written, or is up to date.",
                  "With --check: the committed map is stale or missing.")));

  @Override
  public Usage usage() {
    return USAGE;
  }

  @Override
  public ExitCode run(Arguments arguments)
      throws UsageException, SettingsException, CheckException, IOException {
    boolean check = arguments.has(CHECK);
    List<FormatChoice<MapFormat>> choices =
        FormatChoice.read(
            check && !arguments.has(FORMAT)
                ? List.of(MapFormat.MARKDOWN.word())
                : arguments.values(FORMAT),
            surroundings.workingFolder(),
            MapFormat.words(),
            MapFormat::of);
    if (check && (choices.size() > 1 || choices.get(0).format() != MapFormat.MARKDOWN)) {
      throw USAGE.refusal("--check compares one map in Markdown: --format markdown=FILE.");
    }
    LintRequest read = new RequestReader(linter, surroundings).read(arguments).forVerdicts();
    // The map of a service is the same whether or not it keeps a settings file or a baseline.
    LintRequest request = read.withHome(ProjectFolders.of(read.inputs()).service());
    LintResult result;
    try (ProgressLine progress = ProgressLine.start(surroundings)) {
      result =
          new Checker(linter.get(), request)
              .withProgress(progress.listener())
              .run(Comparison.BASELINE);
    }
    new RunDetails(arguments, surroundings).ofVersions(result);
    for (Notice failure : result.failures()) {
      print(failure.site() + ": not checked: " + failure.message());
    }
    ExitCode exitCode =
        check
            ? check(result, request.home(), choices.get(0).file())
            : write(result, choices, arguments.has(CheckCommand.SHOW_GAPS));
    return result.incomplete() ? ExitCode.FAULT : exitCode;
  }

  private ExitCode write(LintResult result, List<FormatChoice<MapFormat>> choices, boolean listGaps)
      throws IOException {
    ReportOptions options =
        new ReportOptions(
            ToolVersion.number(), surroundings.workingFolder(), listGaps, Commands.COMMAND_LINE);
    boolean failed = false;
    for (FormatChoice<MapFormat> choice : choices) {
      Report report = choice.format().report(options);
      if (choice.format() == MapFormat.TEXT && choice.file().isEmpty()) {
        report.write(result, surroundings.forProse(surroundings.out()));
      } else {
        failed |= choice.write(report, result, surroundings).isPresent();
      }
    }
    // The text ends with the summary itself.
    if (!choices.contains(new FormatChoice<>(MapFormat.TEXT, Optional.empty()))) {
      print(MapSummary.of(result));
    }
    return failed ? ExitCode.FAULT : ExitCode.CLEAN;
  }

  private ExitCode check(LintResult result, Path home, Optional<Path> named) throws IOException {
    Path file = named.orElse(FileNames.resolve(home, MapFormat.MARKDOWN.fileName()));
    Path folder = surroundings.workingFolder();
    String shown = FileNames.toString(file.startsWith(folder) ? folder.relativize(file) : file);
    Optional<String> staleness = CommittedMap.staleness(file, result);
    if (staleness.isEmpty()) {
      print("The map '" + shown + "' is up to date.");
      return ExitCode.CLEAN;
    }
    print(staleness.get());
    print(
        "To refresh it, run the same command without --check"
            + (named.isPresent() ? "." : " and with --format markdown=" + shown));
    return ExitCode.FINDINGS;
  }

  private void print(String lines) throws IOException {
    surroundings
        .forProse(surroundings.err())
        .write((Printable.lines(lines) + "\n").getBytes(StandardCharsets.UTF_8));
  }
}
