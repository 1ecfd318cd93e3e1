package dev.eoslint.cli;

import dev.eoslint.analyzer.lint.LintRequest;
import dev.eoslint.analyzer.lint.LintResult;
import dev.eoslint.analyzer.lint.LintSettings;
import dev.eoslint.analyzer.lint.Linter;
import dev.eoslint.analyzer.lint.NearestName;
import dev.eoslint.analyzer.lint.ProjectRoot;
import dev.eoslint.analyzer.lint.SettingsException;
import dev.eoslint.analyzer.lint.SettingsFile;
import dev.eoslint.reports.ReportFormat;
import dev.eoslint.reports.ReportNotWritable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.apache.commons.cli.Option;

/** Lints files and folders. */
final class CheckCommand implements Command {

  private static final Option FORMAT =
      Usage.option(
          "format",
          "NAME[=FILE]",
          "A report to standard output or to a file: "
              + String.join(", ", ReportFormat.words())
              + ". Repeatable. Default: text.");

  private static final Option COLOR =
      Usage.option(
          "color",
          "WHEN",
          "auto, always or never. auto obeys NO_COLOR and FORCE_COLOR. Default: auto.");

  private static final Option SHOW_GAPS =
      Usage.flag("show-gaps", "List the coverage gaps: what could not be checked, and why.");

  private static final Usage USAGE =
      new Usage(
          "check",
          "[OPTIONS] [PATH...]",
          List.of(
              "Lints the sources and configuration in each PATH.",
              "Options override the settings file."
                  + " The settings file is '.eoslint.yml' or 'eoslint.yml' in the root: the nearest"
                  + " folder from the PATHs upwards that holds one of them, '.git' or '.mvn'."),
          List.of(
              new Usage.TermSection(
                  "Parameters",
                  List.of(
                      new Usage.Term(
                          "[PATH...]",
                          "Folders or files to report on. Default: the current folder."))),
              new Usage.OptionSection("Options", List.of(COLOR, FORMAT, Usage.HELP, SHOW_GAPS)),
              SettingsOptions.SECTION,
              ExitCode.section()));

  private final Supplier<Linter> linter;
  private final Surroundings surroundings;

  CheckCommand(Supplier<Linter> linter, Surroundings surroundings) {
    this.linter = linter;
    this.surroundings = surroundings;
  }

  @Override
  public Usage usage() {
    return USAGE;
  }

  @Override
  public ExitCode run(Arguments arguments) throws UsageException, SettingsException, IOException {
    long start = System.nanoTime();
    List<FormatChoice> choices =
        FormatChoice.read(arguments.values(FORMAT), surroundings.workingFolder());
    ColorChoice colors =
        Word.read(
            "--color", arguments.value(COLOR).orElse("auto"), ColorChoice.words(), ColorChoice::of);
    List<Path> inputs = inputs(arguments.parameters());
    Path root = root(inputs);
    SettingsOptions options = new SettingsOptions(arguments);
    LintSettings settings =
        options.over(settingsFile(options.configFile(), root), linter.get().catalogue());
    LintResult result = linter.get().lint(new LintRequest(root, inputs, settings));
    ReportWriter writer =
        new ReportWriter(
            surroundings,
            colors.style(surroundings),
            Duration.ofNanos(System.nanoTime() - start),
            arguments.has(SHOW_GAPS) || settings.failOnGaps(),
            settings);
    List<ReportNotWritable> failures = writer.write(result, choices);
    return exitCode(result, settings, failures);
  }

  private static ExitCode exitCode(
      LintResult result, LintSettings settings, List<ReportNotWritable> failures) {
    if (result.incomplete() || !failures.isEmpty()) {
      return ExitCode.FAULT;
    }
    boolean failsOnGaps = settings.failOnGaps() && !result.coverage().gaps().isEmpty();
    return settings.failOn().isReachedBy(result) || failsOnGaps
        ? ExitCode.FINDINGS
        : ExitCode.CLEAN;
  }

  private List<Path> inputs(List<String> paths) throws UsageException {
    List<Path> inputs = new ArrayList<>();
    for (String path : paths.isEmpty() ? List.of("") : paths) {
      inputs.add(input(path));
    }
    return inputs;
  }

  /** Links are resolved, so that the root is the one of the files and not of the link. */
  private Path input(String path) throws UsageException {
    try {
      Path given = surroundings.workingFolder().resolve(path);
      if (Files.exists(given)) {
        return given.toRealPath();
      }
    } catch (IOException | InvalidPathException unusable) {
      // The JVM has already replaced the characters that the locale cannot express.
      String hint = path.contains("\uFFFD") ? " Use a UTF-8 locale, such as LC_ALL=C.UTF-8." : "";
      throw new UsageException("The path '%s' cannot be read.%s".formatted(path, hint));
    }
    throw new UsageException("There is no file or folder '%s'.%s".formatted(path, command(path)));
  }

  /** A misspelt command looks like a path. */
  private static String command(String path) {
    return NearestName.to(path, CommandRun.COMMANDS)
        .map(" Did you mean the command '%s'?"::formatted)
        .orElse("");
  }

  private static Path root(List<Path> inputs) throws UsageException {
    try {
      return ProjectRoot.of(inputs);
    } catch (IllegalArgumentException differentDrives) {
      throw new UsageException(String.valueOf(differentDrives.getMessage()));
    }
  }

  private LintSettings settingsFile(Optional<String> named, Path root)
      throws UsageException, SettingsException {
    if (named.isEmpty()) {
      return SettingsFile.readIn(root, linter.get().catalogue());
    }
    Path file = input(named.get());
    if (!Files.isRegularFile(file)) {
      throw new UsageException("The settings file '%s' is not a file.".formatted(named.get()));
    }
    return SettingsFile.read(file, linter.get().catalogue());
  }
}
