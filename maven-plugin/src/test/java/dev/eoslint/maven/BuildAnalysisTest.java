package dev.eoslint.maven;

import static dev.eoslint.maven.Results.finding;
import static dev.eoslint.maven.Results.incomplete;
import static dev.eoslint.maven.Results.result;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.eoslint.analyzer.lint.FailingLevel;
import dev.eoslint.analyzer.lint.KnownFindings;
import dev.eoslint.analyzer.lint.LintResult;
import dev.eoslint.analyzer.rule.Severity;
import dev.eoslint.analyzer.source.Notice;
import dev.eoslint.maven.BuildModule.Role;
import dev.eoslint.reports.cache.Transcript;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.maven.plugin.MojoExecutionException;
import org.apache.maven.plugin.MojoFailureException;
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
        TestBuilds.reactor(
            List.of(
                TestBuilds.module("orders", root.resolve("orders"), Role.REPORTS),
                TestBuilds.module("billing", root.resolve("billing"), Role.REPORTS),
                TestBuilds.module("unbuilt", root.resolve("unbuilt"), Role.KEEPS_SILENT)));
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
    analysis = new BuildAnalysis(result, reactor, Duration.ZERO);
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
    LoggedEntries logged =
        new LoggedEntries(new HashSet<>(), new HashMap<>(), /* detailed= */ true);
    assertThat(
            logged
                .takeNew(check.get(new GoalOutput.Findings("orders", Results.NO_OPTIONS)))
                .parts())
        .isNotEmpty();

    ModuleLog.printFailing(
        new Transcript(),
        logged.takeNew(check.get(new GoalOutput.AllFindings(Results.NO_OPTIONS, Map.of(), true))),
        log);

    assertThat(String.join("\n", log.lines()))
        .contains("In other modules:", "B.java")
        .doesNotContain("A.java", "C.java");
    assertThat(
            logged
                .takeNew(check.get(new GoalOutput.Findings("billing", Results.NO_OPTIONS)))
                .parts())
        .isEmpty();
    assertThat(
            logged
                .takeNew(check.get(new GoalOutput.AllFindings(Results.NO_OPTIONS, Map.of(), true)))
                .parts())
        .isEmpty();
  }

  @Test
  void failingModuleLogsNothingOfOneThatHasPassedWithOtherOptions() throws MojoExecutionException {
    ModuleOptions lenient =
        new ModuleOptions(Optional.of(FailingLevel.NEVER), Optional.empty(), Optional.empty());
    ModuleOptions strict =
        new ModuleOptions(Optional.of(FailingLevel.INFO), Optional.empty(), Optional.empty());
    RecordingLog log = new RecordingLog();

    ModuleLog.print(
        new LoggedEntries(new HashSet<>(), new HashMap<>(), /* detailed= */ false)
            .takeNew(
                check.get(new GoalOutput.AllFindings(strict, Map.of("orders", lenient), true))),
        log);

    assertThat(String.join("\n", log.lines())).contains("B.java").doesNotContain("A.java");
  }

  @Test
  void findingsOfNoBuiltModuleAreCounted() {
    assertThat(analysis.reported().owners().countOutside()).isEqualTo(2);
  }

  @Test
  void failureCountsItsOwnFindingsApartFromThoseOfOtherModules() {
    assertThatExceptionOfType(MojoFailureException.class)
        .isThrownBy(() ->
            new PassedModules()
                .pass(
                    new SharedAnalyses.Shared(check, true),
                    verdictOf("orders", FailingLevel.WARNING)))
        .withMessageMatching(
            "eoslint found 1 error,.*Other modules have 1 error(?s).*orders/A.java.*")
        .withMessageNotContaining("B.java");
  }

  @Test
  void findingThatOnlyALaterAnalysisMakesStopsTheBuild() throws Exception {
    PassedModules gate = new PassedModules();
    BuildCheck beforeKotlin =
        Results.check(result(root, List.of(), List.of()), TestBuilds.reactor(List.of()));
    gate.pass(
        new SharedAnalyses.Shared(beforeKotlin, true), verdictOf("orders", FailingLevel.WARNING));

    assertThatExceptionOfType(MojoFailureException.class)
        .isThrownBy(() ->
            gate.pass(
                new SharedAnalyses.Shared(check, true), verdictOf("billing", FailingLevel.NEVER)))
        .withMessageContaining("orders/A.java");
  }

  @Test
  void staleBaselineEntryDoesNotDisplaceTheErrorOfALaterModule() {
    List<Notice> stale = List.of(Results.note(".eoslint-baseline.jsonl"));
    BuildCheck withStaleEntry =
        Results.check(
            result(root, List.of(finding("billing/B.java", Severity.ERROR)), List.of())
                .withKnown(
                    new KnownFindings(
                        List.of(),
                        List.of(),
                        stale,
                        List.of(),
                        Map.of(stale.getFirst(), Severity.ERROR)),
                    stale),
            TestBuilds.reactor(
                List.of(
                    TestBuilds.module("parent", root, Role.REPORTS),
                    TestBuilds.module("billing", root.resolve("billing"), Role.REPORTS))));

    assertThatExceptionOfType(MojoFailureException.class)
        .isThrownBy(() ->
            new PassedModules()
                .pass(
                    new SharedAnalyses.Shared(withStaleEntry, true),
                    verdictOf("parent", FailingLevel.WARNING)))
        .withMessageMatching(
            "(?s)eoslint found 1 error.*mistake that is fixed.*at=billing/B.java:1.*");
  }

  private GoalOutput.Failure verdictOf(String module, FailingLevel failOn) {
    return new GoalOutput.Failure(
        module,
        new ModuleOptions(
            Optional.of(failOn), Optional.empty(), /* failOnIncomplete= */ Optional.of(false)),
        root,
        root.resolve("eoslint.sarif"),
        ModuleLog.PREFIX,
        /* failFast= */ true);
  }
}
