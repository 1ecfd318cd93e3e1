package dev.eoslint.maven;

import static org.assertj.core.api.Assertions.assertThat;

import dev.eoslint.analyzer.check.Comparison;
import dev.eoslint.analyzer.lint.RuleSelection;
import dev.eoslint.analyzer.rule.Severity;
import dev.eoslint.analyzer.source.CompiledClasses;
import dev.eoslint.analyzer.source.ResolvedModule;
import dev.eoslint.reports.ReportFormat;
import dev.eoslint.reports.ReportOptions;
import dev.eoslint.reports.RunProgress;
import dev.eoslint.reports.cache.ResultCache;
import dev.eoslint.reports.cache.Transcript;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.apache.maven.plugin.MojoExecutionException;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What Maven tells the goal decides whether a result is reused. */
final class CheckInputsTest {

  @TempDir private Path root;
  @TempDir private Path cache;
  private String clients = "3.9.0";
  private BuildModule.Role role = BuildModule.Role.REPORTS;
  private Optional<Boolean> strict = Optional.empty();
  private Optional<Severity> severity = Optional.empty();
  private Function<Path, List<Path>> jars = module -> List.of();

  private Map<String, String> transitive = Map.of();
  private boolean foreseen;

  @BeforeEach
  void buildOnce() throws IOException, MojoExecutionException {
    root = root.toRealPath();
    Files.writeString(root.resolve(".eoslint.yml"), "");
    assertMissThenHit();
  }

  private BuildCheck build() throws MojoExecutionException {
    ResolvedModule module = moduleWith(Map.of());
    Reactor reactor =
        new Reactor(List.of(TestBuilds.module("shop", root, role)), List.of(module), List.of());
    AnalysisOptions options =
        TestBuilds.options(
                Optional.empty(),
                List.of(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                strict,
                RuleSelection.NONE,
                Comparison.BASELINE)
            .forGate(severity, Optional.empty());
    ResultCache results = ResultCache.in(cache, List.of(cache.resolve("plugin.jar")));
    CheckInputs inputs = new CheckInputs(reactor, root, options, "3.9.9");
    LastClassPaths last = new LastClassPaths(results, inputs);
    foreseen = last.promiseResult();
    CheckJob job =
        inputs.complete(
            List.of(moduleWith(transitive)), new BuildLibraries(jars, Optional.empty()), results);
    last.note(job);
    BuildCheck check =
        job.checkWith(job.localOutputs(job.runIn(results), new RunProgress(() -> 0), line -> {}));
    check.get(new GoalOutput.Checked());
    return check;
  }

  private ResolvedModule moduleWith(Map<String, String> dependencies) {
    return new ResolvedModule(
        root,
        List.of(),
        List.of(),
        root.resolve("target"),
        dependencies,
        Map.of("org.apache.kafka:kafka-clients", clients),
        List.of(),
        List.of(),
        CompiledClasses.UNKNOWN);
  }

  private void assertMissThenHit() throws MojoExecutionException {
    assertThat(build().isReused()).isFalse();
    assertThat(build().isReused()).isTrue();
  }

  @Test
  void needForAnAnalysisIsForeseenBeforeTheJarsAreResolved() throws Exception {
    assertThat(foreseen).isTrue();

    Files.writeString(root.resolve("Relay.java"), "class Relay {}");
    assertThat(build().isReused()).isFalse();
    assertThat(foreseen).isFalse();

    jars = module -> List.of(cache.resolve("starter.jar"));
    assertMissThenHit();
    Files.writeString(root.resolve("Relay.java"), "class Relay { int edited; }");
    assertMissThenHit();
    assertThat(foreseen).isTrue();
  }

  @Test
  void transitiveVersionCountsAndReachesTheAnalysisButIsNotAwaited() throws Exception {
    Files.writeString(root.resolve("pom.xml"), "<project><artifactId>shop</artifactId></project>");
    Files.writeString(root.resolve("Relay.java"), "class Relay {}");
    assertMissThenHit();

    transitive = Map.of("org.apache.kafka:kafka-streams", "0.10.0");
    BuildCheck check = build();

    assertThat(foreseen).isTrue();
    assertThat(check.isReused()).isFalse();
    Transcript report =
        check.get(
            new GoalOutput.ReportFile(
                ReportFormat.JSON, new ReportOptions("1", root), Results.NO_OPTIONS));
    assertThat(report.parts().getFirst().text()).contains("older than the supported releases");
  }

  @Test
  void versionFromABomCounts() throws Exception {
    clients = "2.8.0";
    assertMissThenHit();
  }

  @Test
  void selectionOfModulesCounts() throws Exception {
    role = BuildModule.Role.KEEPS_SILENT;
    assertMissThenHit();
  }

  @Test
  void parameterCounts() throws Exception {
    strict = Optional.of(true);
    assertMissThenHit();
  }

  @Test
  void minimumOfSeverityCounts() throws Exception {
    severity = Optional.of(Severity.WARNING);
    assertMissThenHit();
  }

  @Test
  void furtherJarCounts() throws Exception {
    jars = module -> List.of(cache.resolve("starter.jar"));
    assertMissThenHit();
  }

  @Test
  void settingsHoldInAReusedBuild() throws Exception {
    Files.writeString(root.resolve(".eoslint.yml"), "readLibraries: false\n");
    jars =
        module -> {
          throw new AssertionError("Jars are fetched.");
        };

    assertMissThenHit();
  }

  @Test
  void outputThatNoBuildHasMadeStartsTheAnalysis() throws Exception {
    BuildCheck check = build();

    Transcript report =
        check.get(
            new GoalOutput.ReportFile(
                ReportFormat.JUNIT, new ReportOptions("1", root), Results.NO_OPTIONS));

    assertThat(report.parts().get(0).text()).contains("<testsuite");
    assertThat(check.isReused()).isFalse();
  }
}
