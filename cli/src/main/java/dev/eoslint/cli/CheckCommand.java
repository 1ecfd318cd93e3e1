package dev.eoslint.cli;

import dev.eoslint.analyzer.check.CheckException;
import dev.eoslint.analyzer.check.Checker;
import dev.eoslint.analyzer.check.Comparison;
import dev.eoslint.analyzer.check.IgnoredServiceFiles;
import dev.eoslint.analyzer.lint.LintRequest;
import dev.eoslint.analyzer.lint.LintResult;
import dev.eoslint.analyzer.lint.LintSettings;
import dev.eoslint.analyzer.lint.Linter;
import dev.eoslint.analyzer.lint.SettingsException;
import dev.eoslint.reports.ReportFormat;
import dev.eoslint.reports.cache.CachedRun;
import dev.eoslint.reports.cache.ResultCache;
import dev.eoslint.reports.cache.Transcript;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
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

  static final Option SHOW_GAPS =
      Usage.flag("show-gaps", "List everything that was not checked, not only a few examples.");

  static final Option SHOW_INFOS =
      Usage.flag(
          "show-infos",
          "List all infos, and in the layout 'log' all else that does not fail the run.");

  private static final Option CHANGED_SINCE =
      Usage.option(
          "changed-since",
          "REF",
          "Report only the findings that the merge base of HEAD and this Git revision does not"
              + " have.");

  static final Option NO_BASELINE =
      Usage.flag("no-baseline", "Also report the findings that the baseline accepts.");

  private static final Option NO_CACHE =
      Usage.flag(
          "no-cache",
          "Analyze even if nothing has changed since an earlier run, and do not keep the result.");
  private static final Option QUIET =
      new Option(
          "q",
          "quiet",
          false,
          "Print only the findings and what else fails the run: no notes, progress or summary.");

  private static final Option STATISTICS =
      Usage.flag("statistics", "Print the number of findings per rule instead of the findings.");

  private static final Usage USAGE =
      new Usage(
          "check",
          "[OPTIONS] [PATH...]",
          List.of(
              "Lints the sources and configuration in each PATH.",
              "Findings in an application's libraries and deployment files are reported too.",
              "Options override the settings file."
                  + " That is the nearest '.eoslint.yml' or 'eoslint.yml' from the PATHs up to the root:"
                  + " the repository or project around them, which --verbose prints."),
          List.of(
              new Usage.TermSection(
                  "Parameters",
                  List.of(
                      new Usage.Term(
                          "[PATH...]",
                          "Folders or files to report on. Default: the current folder."))),
              new Usage.OptionSection(
                  "Options",
                  List.of(
                      CHANGED_SINCE,
                      ClassesOption.CLASSES,
                      ClassPathOption.CLASSPATH,
                      COLOR,
                      FORMAT,
                      Usage.HELP,
                      Layout.OPTION,
                      NO_BASELINE,
                      NO_CACHE,
                      QUIET,
                      RequireCompiledOption.REQUIRE_COMPILED,
                      SHOW_GAPS,
                      SHOW_INFOS,
                      STATISTICS,
                      RunDetails.VERBOSE)),
              SettingsOptions.SECTION,
              ExitCode.section()));

  private final Supplier<Linter> linter;
  private final Surroundings surroundings;
  private final List<Path> ownJars;

  CheckCommand(Supplier<Linter> linter, Surroundings surroundings, List<Path> ownJars) {
    this.linter = linter;
    this.surroundings = surroundings;
    this.ownJars = ownJars;
  }

  @Override
  public Usage usage() {
    return USAGE;
  }

  @Override
  public ExitCode run(Arguments arguments) throws UsageException, IOException, ExecutionException {
    List<FormatChoice<ReportFormat>> choices =
        FormatChoice.read(
            arguments.values(FORMAT),
            surroundings.workingFolder(),
            ReportFormat.words(),
            ReportFormat::of);
    CachedRun run = cache(arguments).run(arguments.words(), surroundings.cacheKey());
    Optional<Transcript> earlier = run.find(USAGE.name());
    CheckOutput output = new CheckOutput(earlier.orElseGet(Transcript::new), choices, surroundings);
    if (earlier.isEmpty()) {
      run.store(
          USAGE.name(), output.endWith(run.record(() -> check(arguments, choices, output, run))));
    } else if (!arguments.has(QUIET) && !view(arguments).isBrief(surroundings.layout())) {
      OutputStream err = surroundings.forProse(surroundings.err());
      err.write(("note: " + ResultCache.REUSED + "\n").getBytes(StandardCharsets.UTF_8));
      err.flush();
    }
    output.deliver();
    return output.exitCode();
  }

  private static ReportWriter.View view(Arguments arguments) {
    return new ReportWriter.View(
        arguments.has(SHOW_GAPS),
        arguments.has(SHOW_INFOS),
        arguments.has(QUIET),
        arguments.has(RunDetails.VERBOSE),
        arguments.has(STATISTICS));
  }

  private ResultCache cache(Arguments arguments) {
    return surroundings
        .cacheFolder()
        .filter(folder -> !arguments.has(NO_CACHE))
        .map(folder -> ResultCache.in(folder, ownJars))
        .orElse(ResultCache.OFF);
  }

  private ExitCode check(
      Arguments arguments,
      List<FormatChoice<ReportFormat>> choices,
      CheckOutput output,
      CachedRun run)
      throws UsageException, SettingsException, CheckException, IOException {
    long start = System.nanoTime();
    ColorChoice colors =
        Word.read(
            "--color", arguments.value(COLOR).orElse("auto"), ColorChoice.words(), ColorChoice::of);
    Comparison comparison =
        new Comparison(!arguments.has(NO_BASELINE), arguments.value(CHANGED_SINCE));
    boolean quiet = arguments.has(QUIET);
    if (quiet && arguments.has(RunDetails.VERBOSE)) {
      throw USAGE.refusal("--quiet and --verbose exclude each other.");
    }
    LintRequest request = request(arguments, output);
    LintSettings settings = request.settings();
    LintResult result;
    OutputStream forProgress = quiet ? OutputStream.nullOutputStream() : surroundings.err();
    try (ProgressLine progress =
        ProgressLine.start(
            surroundings.writingTo(surroundings.out(), forProgress),
            view(arguments).isBrief(surroundings.layout()))) {
      result =
          new Checker(linter.get(), request)
              .withProgress(progress.listener())
              .comparingVerdicts(choices.stream().anyMatch(it -> it.format().comparesVerdicts()))
              .run(comparison)
              .withFixesBuilt();
      progress.finish(settings.minimumSeverity());
    }
    result = new RequireCompiledOption(arguments).over(result);
    result =
        new IgnoredServiceFiles(
                request,
                new RequestReader(linter, surroundings).settingsFile(arguments, request),
                comparison,
                "run eoslint on '%s' alone")
            .notedIn(result);
    run.discardIfUnrepeatable(result);
    Surroundings buffered = output.buffered();
    new RunDetails(arguments, buffered).ofVersions(result);
    ReportWriter writer =
        new ReportWriter(
            buffered,
            colors.style(surroundings),
            Duration.ofNanos(System.nanoTime() - start),
            view(arguments));
    for (FormatChoice<ReportFormat> choice : choices) {
      if (choice.file().isPresent()) {
        writer.render(result, choice.format(), output.nextFile());
      }
    }
    writer.print(result, choices);
    return ExitCode.of(result.verdict());
  }

  /**
   * What reading it prints is shown at once: it may explain an error, and the analysis takes long.
   */
  private LintRequest request(Arguments arguments, CheckOutput output)
      throws UsageException, SettingsException, IOException {
    try {
      return new RequestReader(linter, output.buffered()).read(arguments);
    } finally {
      output.deliver();
    }
  }
}
