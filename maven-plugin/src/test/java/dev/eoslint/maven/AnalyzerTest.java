package dev.eoslint.maven;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.eoslint.analyzer.check.AskedPlace;
import dev.eoslint.analyzer.check.Comparison;
import dev.eoslint.analyzer.lint.FailingLevel;
import dev.eoslint.analyzer.lint.LintResult;
import dev.eoslint.analyzer.lint.RuleSelection;
import dev.eoslint.analyzer.rule.Finding;
import dev.eoslint.analyzer.rule.Severity;
import dev.eoslint.analyzer.source.CompiledClasses;
import dev.eoslint.analyzer.source.Progress;
import dev.eoslint.analyzer.source.ResolvedModule;
import dev.eoslint.maven.BuildModule.Role;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.maven.plugin.MojoExecutionException;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class AnalyzerTest {

  private static final String WRITER =
      """
      import java.util.Map;
      import org.apache.kafka.clients.producer.KafkaProducer;

      final class Writer {
        public static void main(String[] args) {
          KafkaProducer<String, String> producer =
              new KafkaProducer<>(Map.of("transactional.id", "prices"));
          producer.initTransactions();
        }
      }
      """;

  @TempDir private Path folder;

  private Path root;

  @BeforeEach
  void createProject() throws IOException {
    root = folder.toRealPath().resolve("shop");
    Files.createDirectories(root.resolve(".mvn"));
    write("pricing/pom.xml", "<project><artifactId>pricing</artifactId></project>");
    write("pricing/src/main/java/Writer.java", WRITER);
  }

  @Test
  void findsWhatTheModulesHold() throws Exception {
    assertThat(rulesFound(analyze("pricing", Optional.empty())))
        .containsExactly("hardcoded-transactional-id");
  }

  @Test
  void mapAndWhyIgnoreTheMinimumOfSeverityInTheSettings() throws Exception {
    write(".eoslint.yml", "minimumSeverity: error\n");
    Analyzer analyzer = analyzer("pricing");
    AnalysisOptions options = options(Optional.empty(), RuleSelection.NONE);
    AskedPlace writer = AskedPlace.parse("src/main/java/Writer.java");

    assertThat(
            List.of(
                analyzer.analyze(options, Progress.NONE).whole(),
                analyzer.map(options).whole(),
                analyzer.analyzeFile(options, writer).result()))
        .extracting(result -> result.summary().minimumSeverity())
        .containsExactly(Severity.ERROR, Severity.INFO, Severity.INFO);
  }

  @Test
  void asksForJarsOnlyIfTheyAreReadAndTheirModuleReportsAMissingOne() throws Exception {
    Path module = root.resolve("pricing");
    List<Path> asked = new ArrayList<>();
    Analyzer analyzer =
        new Analyzer(
            new Reactor(
                List.of(TestBuilds.module("pricing", module, Role.REPORTS)),
                List.of(
                    new ResolvedModule(
                        module,
                        List.of(module.resolve("src/main/java")),
                        List.of(),
                        module.resolve("target"),
                        Map.of(),
                        Map.of(),
                        List.of(),
                        List.of(),
                        CompiledClasses.UNKNOWN)),
                List.of()),
            module,
            new BuildLibraries(
                each -> {
                  asked.add(each);
                  return List.of(folder.resolve("starter-1.jar"));
                },
                Optional.empty()));
    AnalysisOptions options = options(Optional.empty(), RuleSelection.NONE);

    assertThat(analyzer.analyze(options, Progress.NONE).reportedBy("pricing").coverage().gaps())
        .anyMatch(gap -> gap.reason().contains("'starter-1.jar' does not exist"));

    write(".eoslint.yml", "readLibraries: false");

    assertThat(analyzer.analyze(options, Progress.NONE).reportedBy("pricing").coverage().gaps())
        .noneMatch(gap -> gap.reason().contains("starter-1.jar"));
    assertThat(asked).containsExactly(module);
  }

  @Test
  void readsTheSettingsFileInTheRoot() throws Exception {
    write(".eoslint.yml", "failOn: never\nrules:\n  hardcoded-transactional-id: off\n");

    BuildAnalysis analysis = analyze("pricing", Optional.empty());

    assertThat(analysis.reported().findings()).isEmpty();
    assertThat(analysis.whole().gate().failOn()).isEqualTo(FailingLevel.NEVER);
  }

  @Test
  void readsTheNamedSettingsFileAlsoFromAChild() throws Exception {
    write("config/lint.yml", "rules:\n  hardcoded-transactional-id: off\n");

    assertThat(rulesFound(analyze("pricing", Optional.of("config/lint.yml")))).isEmpty();
  }

  @Test
  void serviceWithAWrapperGetsTheSettingsAboveItAndThenItsOwn() throws Exception {
    write("pricing/.mvn/maven.config", "");
    write(".eoslint.yml", "instances: {pricing: 2}\n");
    assertThat(rulesFound(analyze("pricing", Optional.empty())))
        .containsExactly("fixed-transactional-id-with-replicas");

    write("pricing/.eoslint.yml", "exclude: [src/main/java/Writer.java]\n");
    assertThat(rulesFound(analyze("pricing", Optional.empty()))).isEmpty();
  }

  @Test
  void buildOfAllModulesNamesTheSettingsOfOneThatItIgnores() throws Exception {
    write("pricing/.eoslint.yml", "failOn: never\n");

    assertThat(analyze("", Optional.empty()).reported().notices())
        .singleElement()
        .matches(note -> note.site().file().equals("pricing/.eoslint.yml"))
        .matches(note -> note.message().endsWith("run Maven in 'pricing'."));
  }

  @Test
  void tellsWhereItLookedForTheSettingsFile() {
    assertThatExceptionOfType(MojoExecutionException.class)
        .isThrownBy(() -> analyze("pricing", Optional.of("lint.yml")))
        .withMessageContaining(root.resolve("pricing").resolve("lint.yml").toString())
        .withMessageContaining(root.resolve("lint.yml").toString());
  }

  @Test
  void namesTheLineOfAWrongSetting() throws IOException {
    write(".eoslint.yml", "fail: never\n");

    assertThatExceptionOfType(MojoExecutionException.class)
        .isThrownBy(() -> analyze("pricing", Optional.empty()))
        .withMessageContaining(root.resolve(".eoslint.yml") + ":1:1: There is no setting 'fail'.");
  }

  @Test
  void seesABuildInAFolderThatItsSurroundingsIgnore() throws Exception {
    write(".gitignore", "generated-demo/\n");
    write("generated-demo/pricing/pom.xml", "<project><artifactId>pricing</artifactId></project>");
    write("generated-demo/pricing/src/main/java/Writer.java", WRITER);

    assertThat(rulesFound(analyze("generated-demo/pricing", Optional.empty())))
        .containsExactly("hardcoded-transactional-id");
  }

  @Test
  void findsTheParentWithoutAMarkedRoot() throws Exception {
    Files.delete(root.resolve(".mvn"));
    Path module = root.resolve("pricing");
    Reactor reactor =
        new Reactor(
            List.of(TestBuilds.module("pricing", module, Role.REPORTS)), List.of(), List.of(root));

    BuildAnalysis analysis =
        new Analyzer(reactor, module)
            .analyze(
                TestBuilds.options(
                    Optional.empty(),
                    List.of(),
                    Optional.empty(),
                    Optional.empty(),
                    Optional.empty(),
                    Optional.empty(),
                    Optional.empty(),
                    RuleSelection.NONE,
                    Comparison.BASELINE),
                Progress.NONE);

    assertThat(analysis.reported().sources().root()).isEqualTo(root);
  }

  @Test
  void moduleFailsForItsProductionSettingsOutsideTheProject() throws Exception {
    write(
        "pricing/src/main/java/Writer.java",
        WRITER.replace("\"prices\"", "System.getenv(\"TX_ID\")"));
    AnalysisOptions options =
        new AnalysisOptions(
            Optional.empty(),
            List.of(),
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            RuleSelection.NONE,
            Comparison.BASELINE,
            Optional.empty(),
            List.of("../prod.env"),
            Optional.empty(),
            Optional.empty());
    assertThatExceptionOfType(MojoExecutionException.class)
        .isThrownBy(() -> analyzer("pricing").analyze(options, Progress.NONE))
        .withMessageContaining("no file '../prod.env'");

    write("../prod.env", "TX_ID=prices");
    assertThat(rulesFound(analyze("pricing", Optional.empty()))).containsExactly("not-checked");
    assertThat(rulesFound(analyzer("pricing").analyze(options, Progress.NONE)))
        .containsExactly("hardcoded-transactional-id");
  }

  @Test
  void selectsAndIgnoresRules() throws Exception {
    List<String> rule = List.of("hardcoded-transactional-id");

    assertThat(rulesFound(analyze(new RuleSelection(rule, List.of())))).isEqualTo(rule);
    assertThat(rulesFound(analyze(new RuleSelection(List.of("acks-not-all"), List.of()))))
        .isEmpty();
    assertThat(rulesFound(analyze(new RuleSelection(List.of(), rule)))).isEmpty();
    assertThatExceptionOfType(MojoExecutionException.class)
        .isThrownBy(() -> analyze(new RuleSelection(List.of("ack-not-all"), List.of())))
        .withMessageContaining("Did you mean 'acks-not-all'?");
  }

  @Test
  void partialBuildLeavesTheBaselineOfOtherModulesAlone() throws Exception {
    write("billing/pom.xml", "<project><artifactId>billing</artifactId></project>");
    AnalysisOptions options = options(Optional.empty(), RuleSelection.NONE);
    assertThat(analyzer("billing").updateBaseline(options, Optional.empty(), false).added())
        .isZero();
    assertThat(analyzer("pricing").updateBaseline(options, Optional.empty(), false).added())
        .isOne();

    write("pricing/src/main/java/Writer.java", "class Writer {}");

    assertThat(
            analyzer("billing").analyze(options, Progress.NONE).reported().known().staleEntries())
        .isEmpty();
    assertThat(analyzer("billing").updateBaseline(options, Optional.empty(), true).removed())
        .isZero();
    assertThat(analyzer("pricing").updateBaseline(options, Optional.empty(), true).removed())
        .isOne();
  }

  @Test
  void addsTheInboxOnlyToTheModulesOfItsBuild() throws Exception {
    for (String module : List.of("gates", "tolls")) {
      write(module + "/pom.xml", "<project/>");
      write(
          module + "/src/main/java/Visits.java",
          """
          import org.springframework.jdbc.core.JdbcTemplate;
          import org.springframework.kafka.annotation.KafkaListener;

          @org.springframework.stereotype.Component
          class Visits {
            @org.springframework.beans.factory.annotation.Autowired JdbcTemplate jdbc;

            @KafkaListener(topics = "visits", groupId = "counts")
            void count(org.apache.kafka.clients.consumer.ConsumerRecord<String, String> visit) {
              jdbc.update("UPDATE sites SET visits = visits + 1 WHERE name = ?", visit.key());
            }
          }
          """);
    }
    AnalysisOptions options = options(Optional.empty(), RuleSelection.NONE);

    assertThat(analyzer("gates").writeInboxes(options, Optional.of("db/V2.sql")).written())
        .map(Path::of)
        .containsExactly(
            Path.of("gates/db/V2.sql"), Path.of("gates/src/main/java/KafkaInbox.java"));
  }

  private BuildAnalysis analyze(RuleSelection rules) throws MojoExecutionException {
    return analyzer("pricing").analyze(options(Optional.empty(), rules), Progress.NONE);
  }

  private BuildAnalysis analyze(String module, Optional<String> config)
      throws MojoExecutionException {
    return analyzer(module).analyze(options(config, RuleSelection.NONE), Progress.NONE);
  }

  private Analyzer analyzer(String module) {
    Path location = root.resolve(module);
    return new Analyzer(
        TestBuilds.reactor(List.of(TestBuilds.module("pricing", location, Role.REPORTS))),
        location);
  }

  private static AnalysisOptions options(Optional<String> config, RuleSelection rules) {
    return TestBuilds.options(
        config,
        List.of(),
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        rules,
        Comparison.BASELINE);
  }

  private static List<String> rulesFound(BuildAnalysis analysis) {
    LintResult reported = analysis.reported();
    return reported.findings().stream().map(Finding::rule).toList();
  }

  private void write(String file, String content) throws IOException {
    Path location = root.resolve(file);
    Files.createDirectories(location.resolveSibling(""));
    Files.writeString(location, content);
  }
}
