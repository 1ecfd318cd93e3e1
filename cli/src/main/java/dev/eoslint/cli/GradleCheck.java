package dev.eoslint.cli;

import dev.eoslint.analyzer.check.CheckException;
import dev.eoslint.analyzer.check.Checker;
import dev.eoslint.analyzer.check.Comparison;
import dev.eoslint.analyzer.check.IgnoredServiceFiles;
import dev.eoslint.analyzer.check.InputDigest;
import dev.eoslint.analyzer.lint.LintRequest;
import dev.eoslint.analyzer.lint.LintResult;
import dev.eoslint.analyzer.lint.LintSettings;
import dev.eoslint.analyzer.lint.Linter;
import dev.eoslint.analyzer.lint.SettingsException;
import dev.eoslint.analyzer.rule.Finding;
import dev.eoslint.analyzer.source.ClassPathRecord;
import dev.eoslint.analyzer.source.ResolvedModule;
import dev.eoslint.analyzer.source.path.DirectFileAccess;
import dev.eoslint.reports.BuildFailure;
import dev.eoslint.reports.BuildSummary;
import dev.eoslint.reports.Commands;
import dev.eoslint.reports.ConsoleReport;
import dev.eoslint.reports.ConsoleStyle;
import dev.eoslint.reports.FailureCauses;
import dev.eoslint.reports.ReportFiles;
import dev.eoslint.reports.ReportFormat;
import dev.eoslint.reports.ReportNotWritable;
import dev.eoslint.reports.ReportOptions;
import dev.eoslint.reports.RunProgress;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The task {@code eoslintCheck}. */
@DirectFileAccess("Gradle skips an unchanged check by its InputDigest.")
record GradleCheck(GradleValues values, Supplier<Linter> linter, Surroundings surroundings) {

  private static final String STANDARD_OUTPUT = "-";

  /** Returns why the build must fail. */
  Optional<String> run() throws UsageException, SettingsException, CheckException, IOException {
    long start = System.nanoTime();
    Files.deleteIfExists(values.path("state"));
    Map<Path, ReportFormat> files = new LinkedHashMap<>();
    List<ReportFormat> printed = readReports(files);
    GradleRequest build = new GradleRequest(values, linter, surroundings);
    LintRequest request = build.read();
    request.modules().forEach(ClassPathRecord::write);
    // Before the analysis, so that an edit during it counts as a change.
    String inputs = inputs(request);
    Comparison comparison =
        new Comparison(!values.isOn("noBaseline"), values.value("changedSince"));
    RunProgress progress = new RunProgress(surroundings.nanoTime());
    StatusFile status =
        StatusFile.start(values.path("request").resolveSibling("status.txt"), progress);
    IgnoredServiceFiles ignored =
        new IgnoredServiceFiles(
            request,
            build.settingsFile(request),
            comparison,
            "apply the plugin in '%s' and run eoslintCheck there");
    LintResult result;
    try {
      result =
          ignored.notedIn(
              new Checker(linter.get(), request)
                  .withProgress(progress)
                  .comparingVerdicts(
                      Stream.concat(printed.stream(), files.values().stream())
                          .anyMatch(ReportFormat::comparesVerdicts))
                  .run(comparison)
                  .withFixesBuilt());
    } finally {
      status.stop();
    }
    LintSettings settings = request.settings();
    if (!isBrief()) {
      surroundings.tell(progress.afterword(settings.minimumSeverity()));
    }
    new RunDetails(build.arguments(), surroundings).ofVersions(result);
    PrintedFindings log =
        new PrintedFindings(values.path("request").resolveSibling("printed.txt"), result.root());
    console(settings, Duration.ofNanos(System.nanoTime() - start))
        .write(result, surroundings.out(), finding -> log.add(ReportFormat.TEXT, finding));
    BuildSummary summary = new BuildSummary(result, Commands.GRADLE);
    if (isBrief() && (log.addSummary() || !summary.hasNothingToTell())) {
      surroundings.tell(summary.lines());
    }
    ReportOptions options =
        new ReportOptions(
            ToolVersion.number(),
            surroundings.workingFolder(),
            /* listGaps= */ false,
            Commands.GRADLE);
    for (ReportFormat format : printed) {
      // The annotations of a build add up, while any other format is a document of its own.
      LintResult shown = format == ReportFormat.GITHUB ? notYetAnnotated(result, log) : result;
      format.report(options).write(shown, surroundings.out());
    }
    log.save();
    List<String> unwritten = new ArrayList<>();
    for (Map.Entry<Path, ReportFormat> file : files.entrySet()) {
      try {
        ReportFiles.write(file.getKey(), out -> file.getValue().report(options).write(result, out));
      } catch (ReportNotWritable failure) {
        unwritten.add(String.valueOf(failure.getMessage()));
      }
    }
    Optional<String> failure =
        unwritten.isEmpty()
            ? BuildFailure.inGradle(result, surroundings.workingFolder())
                .message(values.path("sarifFile"))
            : Optional.of(String.join("\n", unwritten));
    // A revision can move, and each build must print its annotations.
    boolean reusable =
        comparison.changedSince().isEmpty() && printed.isEmpty() && !result.incomplete();
    if (failure.isEmpty() && reusable) {
      Files.writeString(values.path("state"), state(inputs, files));
    }
    return failure;
  }

  /** Returns whether the log lists only what fails the build. */
  private boolean isBrief() {
    return Stream.of("verbose", "showInfos", "showGaps").noneMatch(values::isOn);
  }

  /** Keeps the findings that fail this check, and that no earlier one has annotated. */
  private static LintResult notYetAnnotated(LintResult result, PrintedFindings log) {
    Set<Finding> failing =
        FailureCauses.of(result).findings().stream()
            .flatMap(finding -> finding.unfolded().stream())
            .collect(Collectors.toSet());
    return result.restrictedTo(
        part -> failing.contains(part) && log.add(ReportFormat.GITHUB, part), site -> true);
  }

  /** Returns whether the last check passed on the same inputs, and its reports are still there. */
  boolean isUpToDate() throws UsageException, SettingsException, IOException {
    Map<Path, ReportFormat> files = new LinkedHashMap<>();
    LintRequest request = new GradleRequest(values, linter, surroundings).read();
    // An edit of a script outdates the records, even if it changes nothing for the check.
    request.modules().forEach(ClassPathRecord::write);
    return readReports(files).isEmpty()
        && Files.isRegularFile(values.path("state"))
        && Files.readString(values.path("state")).equals(state(inputs(request), files));
  }

  private String inputs(LintRequest request) throws IOException {
    List<Path> origins = new ArrayList<>(values.paths("request"));
    origins.addAll(values.paths("modules"));
    origins.addAll(values.paths("classPaths"));
    new GradleRequest(values, linter, surroundings).settingsFile(request).ifPresent(origins::add);
    for (ResolvedModule module : request.modules()) {
      for (Path folder : module.classes().folders()) {
        origins.addAll(filesIn(folder));
      }
    }
    return InputDigest.of(request, origins);
  }

  private static List<Path> filesIn(Path folder) throws IOException {
    if (!Files.isDirectory(folder)) {
      return List.of();
    }
    try (Stream<Path> tree = Files.walk(folder)) {
      return tree.filter(Files::isRegularFile).sorted().toList();
    }
  }

  private static String state(String inputs, Map<Path, ReportFormat> reports) {
    return String.join(
        "\n",
        Runtime.version().toString(),
        inputs,
        InputDigest.ofFiles(List.copyOf(reports.keySet())));
  }

  /** Adds the reports to {@code files}, and returns those that are printed as well. */
  private List<ReportFormat> readReports(Map<Path, ReportFormat> files) throws UsageException {
    add(files, values.path("sarifFile"), ReportFormat.SARIF);
    for (Path file : values.paths("jsonFile")) {
      add(files, file, ReportFormat.JSON);
    }
    List<ReportFormat> printed = new ArrayList<>();
    for (String choice : values.all("formats")) {
      String[] parts = choice.strip().split("=", 2);
      ReportFormat format =
          Word.read(
              GradleRequest.property("formats"), parts[0], ReportFormat.words(), ReportFormat::of);
      String file = parts.length > 1 ? parts[1] : "";
      boolean prints =
          file.equals(STANDARD_OUTPUT) || (file.isEmpty() && format == ReportFormat.GITHUB);
      if (prints) {
        printed.add(format);
      }
      add(
          files,
          prints || file.isEmpty()
              ? values.path("reports").resolve(format.fileName())
              : FormatChoice.path(file, surroundings.workingFolder()),
          format);
    }
    return printed;
  }

  private static void add(Map<Path, ReportFormat> files, Path file, ReportFormat format)
      throws UsageException {
    ReportFormat other = files.put(file, format);
    if (other != null && other != format) {
      throw new UsageException(
          "The %s and %s reports both go to '%s'. Give each a file of its own."
              .formatted(other.word(), format.word(), file));
    }
  }

  private ConsoleReport console(LintSettings settings, Duration elapsed) {
    // No source lies in the folder of the reports, so paths are absolute, which IDEs make links of.
    ConsoleReport report =
        new ConsoleReport(
                ConsoleStyle.FRAMES,
                values.path("reports"),
                surroundings.err(),
                Optional.of(elapsed))
            .forGradle();
    if (isBrief()) {
      return report.onlyFailures();
    } else if (values.isOn("verbose")) {
      report = report.verbose();
    }
    if (values.isOn("showInfos")) {
      report = report.withAllInfos();
    }
    if (values.isOn("showGaps")) {
      return report.withGapList();
    }
    return settings.gate().failOnGaps() ? report.withFailingGapList() : report;
  }
}
