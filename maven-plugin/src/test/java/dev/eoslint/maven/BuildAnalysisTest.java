package dev.eoslint.maven;

import static dev.eoslint.maven.Results.finding;
import static dev.eoslint.maven.Results.incomplete;
import static dev.eoslint.maven.Results.result;
import static org.assertj.core.api.Assertions.assertThat;

import dev.eoslint.analyzer.lint.LintResult;
import dev.eoslint.analyzer.lint.LintSettings;
import dev.eoslint.analyzer.rule.Severity;
import dev.eoslint.maven.BuildModule.Role;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.apache.maven.plugin.MojoExecutionException;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class BuildAnalysisTest {

  @TempDir private Path root;

  private BuildAnalysis analysis;
  private BuildCheck check;

  @BeforeEach
  void analyze() {
    Reactor reactor =
        new Reactor(
            List.of(
                new BuildModule("orders", root.resolve("orders"), Role.REPORTS),
                new BuildModule("billing", root.resolve("billing"), Role.REPORTS),
                new BuildModule("unbuilt", root.resolve("unbuilt"), Role.KEEPS_SILENT)));
    LintResult result =
        result(
            root,
            List.of(
                finding("billing/B.java", Severity.ERROR),
                finding("deploy/compose.yml", Severity.ERROR),
                finding("orders/A.java", Severity.ERROR),
                finding("unbuilt/C.java", Severity.ERROR)),
            List.of(
                incomplete("."), incomplete("billing/Broken.java"), incomplete("unbuilt/D.java")));
    analysis = new BuildAnalysis(result, reactor, LintSettings.defaults(), Duration.ZERO);
    check = Results.check(result, reactor);
  }

  @Test
  void modulesReportTheirOwnFiles() {
    assertThat(analysis.reportedBy("billing").findings())
        .containsExactly(finding("billing/B.java", Severity.ERROR));
    assertThat(analysis.reportedBy("billing").notices())
        .containsExactly(incomplete("billing/Broken.java"));
  }

  @Test
  void firstModuleTellsWhatIsAboutTheWholeRun() {
    assertThat(analysis.reportedBy("orders").notices()).containsExactly(incomplete("."));
  }

  @Test
  void reportsHoldWhatTheModulesOfTheBuildReport() {
    assertThat(analysis.reported().findings())
        .containsExactly(
            finding("billing/B.java", Severity.ERROR), finding("orders/A.java", Severity.ERROR));
    assertThat(analysis.reported().notices())
        .containsExactly(incomplete("."), incomplete("billing/Broken.java"));
  }

  @Test
  void reportIsWrittenOnce() {
    Path report = root.resolve("eoslint.sarif");

    assertThat(check.lacksReport(report)).isTrue();
    assertThat(check.lacksReport(report)).isFalse();
  }

  @Test
  void failingModuleLogsForThoseAfterItOnce() throws MojoExecutionException {
    RecordingLog log = new RecordingLog();
    assertThat(check.takeTurn("orders")).isTrue();

    ModuleLog.print(check.takeAllTurns(), log);

    assertThat(String.join("\n", log.lines()))
        .contains("In later modules:", "B.java")
        .doesNotContain("A.java", "C.java");
    assertThat(check.takeTurn("billing")).isFalse();
    assertThat(check.takeAllTurns().parts()).isEmpty();
  }

  @Test
  void countingTheLaterFindingsLeavesThemToTheirModules() throws MojoExecutionException {
    RecordingLog log = new RecordingLog();
    assertThat(check.takeTurn("orders")).isTrue();

    ModuleLog.print(check.countWaiting(ModuleLog.PREFIX), log);

    assertThat(log.lines())
        .singleElement()
        .asString()
        .contains("Later modules have 1 more finding.");
    assertThat(check.takeTurn("billing")).isTrue();
  }
}
