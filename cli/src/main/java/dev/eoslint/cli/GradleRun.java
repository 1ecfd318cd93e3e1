package dev.eoslint.cli;

import dev.eoslint.analyzer.check.AskedPlace;
import dev.eoslint.analyzer.check.BaselineUpdate;
import dev.eoslint.analyzer.check.CheckException;
import dev.eoslint.analyzer.check.Checker;
import dev.eoslint.analyzer.check.Comparison;
import dev.eoslint.analyzer.fixer.FileChange;
import dev.eoslint.analyzer.fixer.FixOutcome;
import dev.eoslint.analyzer.fixer.Fixer;
import dev.eoslint.analyzer.fixer.InboxOutcome;
import dev.eoslint.analyzer.fixer.InboxWriter;
import dev.eoslint.analyzer.lint.LintRequest;
import dev.eoslint.analyzer.lint.LintResult;
import dev.eoslint.analyzer.lint.Linter;
import dev.eoslint.analyzer.lint.ProjectFolders;
import dev.eoslint.analyzer.lint.RuleCatalogue;
import dev.eoslint.analyzer.lint.RuleSelection;
import dev.eoslint.analyzer.lint.SettingsException;
import dev.eoslint.analyzer.rule.RuleDescription;
import dev.eoslint.analyzer.source.Notice;
import dev.eoslint.analyzer.source.Progress;
import dev.eoslint.analyzer.source.path.FileNames;
import dev.eoslint.reports.Commands;
import dev.eoslint.reports.CommittedMap;
import dev.eoslint.reports.FixLines;
import dev.eoslint.reports.InboxLines;
import dev.eoslint.reports.MapFormat;
import dev.eoslint.reports.Printable;
import dev.eoslint.reports.ReportFiles;
import dev.eoslint.reports.ReportOptions;
import dev.eoslint.reports.RuleExplanation;
import dev.eoslint.reports.UnifiedDiff;
import dev.eoslint.reports.WhyReport;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Runs one task of the Gradle plugin. Each passes and fails as the Maven goal of its name does. */
record GradleRun(GradleValues values, Supplier<Linter> linter, Surroundings surroundings) {

  /** Returns why the task fails. */
  Optional<String> failure(String task) {
    try {
      Optional<String> failure = run(task);
      surroundings.out().flush();
      return failure;
    } catch (UsageException | SettingsException | CheckException | IOException failure) {
      return Optional.of(Printable.lines(String.valueOf(failure.getMessage())));
    } catch (OutOfMemoryError full) {
      return Optional.of(
          "eoslint ran out of memory. Give it more with eoslint { jvmArgs.add(\"-Xmx2g\") }.");
    }
  }

  private Optional<String> run(String task)
      throws UsageException, SettingsException, CheckException, IOException {
    return switch (task) {
      case "check" -> new GradleCheck(values, linter, surroundings).run();
      case "up-to-date" ->
          new GradleCheck(values, linter, surroundings).isUpToDate()
              ? Optional.empty()
              : Optional.of("An input or a report has changed.");
      case "baseline" -> baseline();
      case "fix" -> fix();
      case "add-inbox" -> inbox();
      case "map" -> map();
      case "why" -> why();
      case "explain" -> explain();
      default -> throw new IllegalArgumentException("There is no task '" + task + "'.");
    };
  }

  private LintRequest request() throws UsageException, SettingsException, IOException {
    return new GradleRequest(values, linter, surroundings).read();
  }

  private Optional<String> baseline()
      throws UsageException, SettingsException, CheckException, IOException {
    Checker checker = new Checker(linter.get(), request());
    BaselineUpdate update =
        values.isOn("prune") ? checker.pruneBaseline() : checker.acceptFindings();
    printFailures(update.result());
    for (String warning : update.warnings()) {
      print(warning);
    }
    print(update.summary());
    return Optional.empty();
  }

  private Optional<String> fix()
      throws UsageException, SettingsException, CheckException, IOException {
    Fixer fixer =
        new Fixer(
            linter.get(),
            request(),
            new Fixer.Options(values.isOn("unsafe"), !values.isOn("noBaseline"), file -> true));
    boolean writes = !values.isOn("diff");
    FixOutcome outcome = writes ? fixer.fix(Progress.NONE) : fixer.preview(Progress.NONE);
    if (!writes) {
      for (FileChange change : outcome.changes()) {
        surroundings.out().write(new UnifiedDiff(change).text().getBytes(StandardCharsets.UTF_8));
      }
    }
    printFailures(outcome.remaining());
    FixLines lines = new FixLines(outcome, writes, surroundings.workingFolder());
    for (String line : Stream.concat(lines.fixed().stream(), lines.notFixed().stream()).toList()) {
      print(line);
    }
    print(lines.summary());
    return outcome.failures().isEmpty()
        ? Optional.empty()
        : Optional.of(String.join(" ", lines.failures()));
  }

  private Optional<String> inbox()
      throws UsageException, SettingsException, CheckException, IOException {
    InboxOutcome outcome =
        new InboxWriter(linter.get(), request(), file -> true)
            .withMigration(InboxCommand.migration(values.value("migration"), surroundings))
            .write(Progress.NONE);
    printFailures(outcome.result());
    InboxLines lines = new InboxLines(outcome, surroundings.workingFolder());
    for (String line : lines.done()) {
      print(line);
    }
    return outcome.failures().isEmpty()
        ? Optional.empty()
        : Optional.of(String.join(" ", lines.failures()));
  }

  private Optional<String> map()
      throws UsageException, SettingsException, CheckException, IOException {
    LintRequest read = request().forVerdicts();
    LintRequest request = read.withHome(ProjectFolders.of(read.inputs()).service());
    Map<Path, MapFormat> files = mapFiles(request.home());
    LintResult result = new Checker(linter.get(), request).run(Comparison.BASELINE);
    printFailures(result);
    ReportOptions options =
        new ReportOptions(
            ToolVersion.number(),
            surroundings.workingFolder(),
            values.isOn("showGaps"),
            Commands.GRADLE);
    MapFormat.TEXT.report(options).write(result, surroundings.out());
    List<String> stale = new ArrayList<>();
    for (Map.Entry<Path, MapFormat> file : files.entrySet()) {
      if (values.isOn("checkMap") && file.getValue() == MapFormat.MARKDOWN) {
        CommittedMap.staleness(file.getKey(), result).ifPresent(stale::add);
      } else {
        ReportFiles.write(file.getKey(), out -> file.getValue().report(options).write(result, out));
        print("Wrote " + FileNames.toString(file.getKey()));
      }
    }
    return stale.isEmpty()
        ? Optional.empty()
        : Optional.of(
            String.join("\n", stale)
                + "\nTo refresh it: gradle eoslintMap --no-check-map --format=markdown[=FILE]");
  }

  private Map<Path, MapFormat> mapFiles(Path home) throws UsageException {
    boolean check = values.isOn("checkMap");
    List<String> choices =
        Stream.of(values.all("format"), values.all("mapFormats"))
            .filter(each -> !each.isEmpty())
            .findFirst()
            .orElse(List.of((check ? MapFormat.MARKDOWN : MapFormat.HTML).word()));
    String source =
        values.all("format").isEmpty() ? GradleRequest.property("mapFormats") : "--format";
    Map<Path, MapFormat> files = new LinkedHashMap<>();
    for (String choice : choices) {
      String[] parts = choice.strip().split("=", 2);
      MapFormat format = Word.read(source, parts[0], MapFormat.words(), MapFormat::of);
      Path folder = format == MapFormat.MARKDOWN ? home : values.path("reports");
      Path file =
          parts.length > 1 && !parts[1].isEmpty()
              ? FormatChoice.path(parts[1], surroundings.workingFolder())
              : FileNames.resolve(folder, format.fileName());
      if (files.put(file, format) != null) {
        throw new UsageException(
            "Two maps go to '%s'. Give each a file of its own.".formatted(file));
      }
    }
    if (check && !files.containsValue(MapFormat.MARKDOWN)) {
      throw new UsageException(
          "'checkMap' needs a Markdown map among the values of " + source + ".");
    }
    return files;
  }

  private Optional<String> why()
      throws UsageException, SettingsException, CheckException, IOException {
    AskedPlace place =
        values
            .value("at")
            .map(AskedPlace::parse)
            .orElseThrow(() -> new UsageException("Name a file or a line with --at=FILE[:LINE]."));
    LintRequest request = place.narrow(request().forVerdicts(), surroundings.workingFolder());
    LintResult result = new Checker(linter.get(), request).run(AskedPlace.COMPARISON);
    printFailures(result);
    new WhyReport(
            place.analyzedPath(request, result),
            place.line(),
            false,
            ToolVersion.number(),
            Commands.GRADLE)
        .write(result, surroundings.out());
    return Optional.empty();
  }

  private Optional<String> explain() throws IOException {
    Optional<String> rule = values.value("rule");
    RuleCatalogue catalogue = linter.get().catalogue();
    Optional<String> unknown =
        new RuleSelection(rule.stream().toList(), List.of()).unknownRule(catalogue);
    if (unknown.isPresent()) {
      return Optional.of(unknown.get() + " 'gradle eoslintExplain' lists all rules.");
    }
    Optional<RuleDescription> found = rule.flatMap(catalogue::find);
    if (found.isPresent()) {
      boolean on = catalogue.onByDefault().contains(found.get().name());
      String text = new RuleExplanation(found.get(), on, Commands.GRADLE).text();
      surroundings.forProse(surroundings.out()).write(text.getBytes(StandardCharsets.UTF_8));
      return Optional.empty();
    }
    CommandRun command = new CommandRun(surroundings);
    int exitCode =
        rule.isPresent()
            ? command.exitCode(linter, "explain", rule.get())
            : command.exitCode(linter, "rules");
    return exitCode == 0 ? Optional.empty() : Optional.of("eoslint failed: see the lines above.");
  }

  private void printFailures(LintResult result) throws IOException {
    for (Notice failure : result.failures()) {
      print(failure.site() + ": not checked: " + failure.message());
    }
  }

  private void print(String lines) throws IOException {
    surroundings.out().write((Printable.lines(lines) + "\n").getBytes(StandardCharsets.UTF_8));
  }
}
