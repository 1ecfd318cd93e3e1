package dev.eoslint.maven;

import static dev.eoslint.maven.Results.finding;
import static dev.eoslint.maven.Results.incomplete;
import static dev.eoslint.maven.Results.result;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.eoslint.analyzer.lint.FailingLevel;
import dev.eoslint.analyzer.lint.LintResult;
import dev.eoslint.analyzer.rule.Severity;
import dev.eoslint.reports.ReportFiles;
import dev.eoslint.reports.ReportNotWritable;
import java.nio.file.Path;
import java.util.List;
import org.apache.maven.plugin.MojoExecutionException;
import org.apache.maven.plugin.MojoFailureException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class ModuleVerdictTest {

  private static final String ON_FINDINGS = "There are findings.";

  @TempDir private Path root;

  @Test
  void advisoryGapsNeverFail() {
    LintResult result = Results.withAdvisoryGapIn("A.java", findings());

    assertThatCode(() ->
            new ModuleVerdict(result, FailingLevel.NEVER, true, true).pronounce(() -> ON_FINDINGS))
        .doesNotThrowAnyException();
  }

  @Test
  void gapsFailOnlyOnRequest() {
    LintResult result = Results.withGapIn("compose.yml", findings());

    assertThatCode(() ->
            new ModuleVerdict(result, FailingLevel.NEVER, true, false).pronounce(() -> ON_FINDINGS))
        .doesNotThrowAnyException();
    assertThatExceptionOfType(MojoFailureException.class)
        .isThrownBy(() ->
            new ModuleVerdict(result, FailingLevel.NEVER, false, true).pronounce(() -> ON_FINDINGS))
        .withMessageContainingAll("'failOnGaps'", "compose.yml:[1,1]", "It cannot be parsed.");
  }

  @Test
  void findingsBelowTheLevelPass() {
    ModuleVerdict verdict = new ModuleVerdict(findings(), FailingLevel.NEVER, false, false);

    assertThatCode(() -> verdict.pronounce(() -> ON_FINDINGS)).doesNotThrowAnyException();
  }

  @Test
  void findingsFailTheBuild() {
    ModuleVerdict verdict = new ModuleVerdict(findings(), FailingLevel.WARNING, false, false);

    assertThatExceptionOfType(MojoFailureException.class)
        .isThrownBy(() -> verdict.pronounce(() -> ON_FINDINGS))
        .withMessage(ON_FINDINGS);
  }

  @Test
  void whatIsMissingPassesUnlessTheUserWantsAllOfIt() {
    LintResult result = result(root, List.of(), List.of(incomplete("A.java")));

    assertThatCode(() ->
            new ModuleVerdict(result, FailingLevel.INFO, false, false).pronounce(() -> ON_FINDINGS))
        .doesNotThrowAnyException();
    assertThatExceptionOfType(MojoExecutionException.class)
        .isThrownBy(() ->
            new ModuleVerdict(result, FailingLevel.INFO, true, false).pronounce(() -> ON_FINDINGS))
        .withMessageStartingWith("The analysis is incomplete")
        .withMessageEndingWith("A.java:[1,1] It cannot be parsed.");
  }

  @Test
  void missingReportEndsTheBuild() {

    assertThatExceptionOfType(MojoExecutionException.class)
        .isThrownBy(() -> ModuleVerdict.requireReports(List.of(unwritable())))
        .withMessage("The report '%s' cannot be written: it is a folder.".formatted(root));
  }

  private ReportNotWritable unwritable() {
    try {
      ReportFiles.write(root, out -> out.write(1));
      throw new AssertionError("A folder was written.");
    } catch (ReportNotWritable expected) {
      return expected;
    }
  }

  private LintResult findings() {
    return result(
        root,
        List.of(
            finding("A.java", Severity.ERROR),
            finding("B.java", Severity.WARNING),
            finding("C.java", Severity.WARNING)),
        List.of());
  }
}
