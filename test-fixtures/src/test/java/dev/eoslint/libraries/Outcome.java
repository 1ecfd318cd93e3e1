package dev.eoslint.libraries;

import dev.eoslint.analyzer.lint.LibrarySettings;
import dev.eoslint.analyzer.lint.LintRequest;
import dev.eoslint.analyzer.lint.LintResult;
import dev.eoslint.analyzer.lint.LintSettings;
import dev.eoslint.analyzer.lint.Linter;
import dev.eoslint.analyzer.lint.SettingsException;
import dev.eoslint.analyzer.lint.SettingsFile;
import dev.eoslint.fixtures.ShippedLinter;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** What a run says, apart from places. */
record Outcome(List<String> findings, List<String> verdicts) {
  private static final Linter LINTER = ShippedLinter.INSTANCE;

  static Outcome of(LintResult result) {
    return new Outcome(
        result.findings().stream()
            .filter(finding -> !finding.rule().equals("not-checked"))
            .map(finding -> finding.severity() + " " + finding.rule())
            .distinct()
            .sorted()
            .toList(),
        result.guarantees().map().pipelines().stream()
            .map(pipeline -> pipeline.name() + " " + pipeline.verdict().guarantee().label())
            .sorted()
            .toList());
  }

  static LintResult lint(Path project, LibrarySettings libraries) {
    return LINTER.lint(
        new LintRequest(
            project,
            List.of(project),
            LintSettings.defaults().withStrict(true).withLibraries(libraries)));
  }

  static LintResult lint(Path project, Path settingsFile, LibrarySettings libraries)
      throws SettingsException {
    LintSettings settings = SettingsFile.read(settingsFile, LINTER.catalogue());
    return LINTER.lint(
        new LintRequest(project, List.of(project), settings.withLibraries(libraries)));
  }

  /** Returns the settings for these jars, followed by those of Kafka and Spring. */
  static LibrarySettings with(Path... jars) {
    return LibrarySettings.DEFAULT.withClassPath(
        Stream.concat(Stream.of(jars), RealJars.all().stream()).toList());
  }
}
