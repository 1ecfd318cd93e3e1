package dev.eoslint.cli;

import static dev.eoslint.cli.ScratchProject.HARDCODED;
import static dev.eoslint.cli.ScratchProject.MANIFEST;
import static dev.eoslint.cli.ScratchProject.RELAY;
import static dev.eoslint.cli.ScratchProject.REPLICAS;
import static dev.eoslint.cli.ScratchProject.relay;
import static org.assertj.core.api.Assertions.assertThat;

import dev.eoslint.analyzer.check.Checker;
import dev.eoslint.analyzer.check.Comparison;
import dev.eoslint.analyzer.lint.LintRequest;
import dev.eoslint.analyzer.lint.LintResult;
import dev.eoslint.analyzer.lint.LintSettings;
import dev.eoslint.analyzer.lint.Linter;
import dev.eoslint.analyzer.source.CompiledClasses;
import dev.eoslint.analyzer.source.ResolvedModule;
import dev.eoslint.rules.BuiltInRules;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class ChangedSinceTest {

  private static final String SINCE_MAIN = "--changed-since=main";

  private ScratchProject project;

  @BeforeEach
  void branchOffMain(@TempDir Path folder) throws Exception {
    project = ScratchProject.create(folder);
    project.deploy(1);
    project.git("init", "-qb", "main");
    project.commit();
    project.git("checkout", "-qb", "topic");
  }

  @Test
  void leavesOutWhatTheMergeBaseHasEvenIfMainFixedItSince() throws Exception {
    project.git("checkout", "-q", "main");
    project.write(RELAY, "class Relay {}");
    project.commit();
    project.git("checkout", "-q", "topic");

    assertThat(project.run(SINCE_MAIN).err())
        .contains("No new findings, 1 from before this change.");
  }

  @Test
  void uncommittedManifestFlagsUntouchedCodeAndTheRepositoryStaysAsItIs() throws Exception {
    project.deploy(3);
    Path index = project.root().resolve(".git/index");
    byte[] before = Files.readAllBytes(index);

    assertThat(project.findings(SINCE_MAIN)).containsExactly(RELAY + " " + REPLICAS);
    assertThat(index).hasBinaryContent(before);
    assertThat(project.git("status", "--porcelain", "--ignored"))
        .isEqualTo(" M " + MANIFEST + "\n");
  }

  @Test
  void findingThatBecameMoreSevereIsNew() throws Exception {
    Files.delete(project.root().resolve(MANIFEST));

    assertThat(project.findings(SINCE_MAIN)).containsExactly(RELAY + " " + HARDCODED);
  }

  @Test
  void raisingInstancesInTheSettingsIsAChange() throws Exception {
    project.write(".eoslint.yml", "instances: 2");

    assertThat(project.findings(SINCE_MAIN)).containsExactly(RELAY + " " + REPLICAS);
  }

  @Test
  void baselineAndMergeBaseDoNotExcuseTwoFindingsForOne() throws Exception {
    String file = "billing/src/main/resources/application.yml";
    String profile = "---\nspring.config.activate.on-profile: %s\nspring.kafka.producer.acks: %s\n";
    project.write(file, profile.formatted("eu", "most"));
    project.run("baseline");
    project.replace(file, "most", "many");
    project.commit();
    project.write(file, profile.formatted("us", "some") + project.read(file));

    assertThat(project.run("--changed-since=HEAD").out())
        .hasLineCount(1)
        .contains("application.yml:3:");
  }

  @Test
  void untrackedFolderIsNew() throws Exception {
    String added = "billing/src/main/java/Relay.java";
    project.write(added, relay("billing-tx"));

    assertThat(project.findings(SINCE_MAIN, "billing")).containsExactly(added + " " + HARDCODED);
  }

  @Test
  void followsARenameWithEditsIntoTheSelectedPath() throws Exception {
    String renamed = "orders/src/main/java/new one/Forwarder.java";
    project.replace(RELAY, "orders-tx", "forwarder-tx");
    project.move(RELAY, renamed);
    project.commit();

    assertThat(project.run(SINCE_MAIN, renamed).err()).contains("No new findings, 1 from before");
  }

  @Test
  void followsAMoveThatGitDoesNotKnowYet() throws Exception {
    project.move(RELAY, "orders/src/main/java/kafka/Relay.java");

    assertThat(project.run(SINCE_MAIN).err()).contains("No new findings, 1 from before");
  }

  @Test
  void worksInASubfolderOfALinkedWorkTreeDespiteExportIgnore() throws Exception {
    project.write("orders/.eoslint.yml", "");
    project.write(".gitattributes", "*.java export-ignore\n");
    project.commit();
    project.git("worktree", "add", "-q", "../linked");

    assertThat(project.run("--changed-since=HEAD", "../linked/orders").err())
        .contains("No new findings, 1 from before");
  }

  @Test
  void comparesSubmodulesAtTheirRecordedCommit() throws Exception {
    ScratchProject outer = new ScratchProject(project.root().resolve("..").normalize());
    outer.git("init", "-qb", "main");
    outer.commit();
    assertThat(outer.run(SINCE_MAIN).err()).contains("No new findings, 1 from before");

    project.deploy(3);
    project.commit();
    assertThat(outer.findings(SINCE_MAIN)).containsExactly("shop/" + RELAY + " " + REPLICAS);
  }

  @ParameterizedTest
  @CsvSource({"shared, kafka.yml", "shared, kafka.yml.dist", "linked, kafka"})
  @DisabledOnOs(OS.WINDOWS)
  void followsSymbolicLinksInTheMergeBase(String folder, String name) throws Exception {
    project.write("shared/" + name, "spring.kafka.producer.acks: most");
    Files.createSymbolicLink(project.root().resolve("linked"), Path.of("shared"));
    Path resources = Files.createDirectories(project.root().resolve("orders/src/main/resources"));
    Files.createSymbolicLink(
        resources.resolve("application.yml"), Path.of("../../../..", folder, name));
    project.commit();

    assertThat(project.run("--changed-since=HEAD").err())
        .contains("No new findings, 2 from before");
  }

  @ParameterizedTest
  @CsvSource({"3.9.0, 2.8.2, 1", "${inherited}, ${inherited}, 0"})
  void resolvedVersionHoldsForTheMergeBaseUnlessThePomChangedIt(
      String before, String now, int introduced) throws Exception {
    String pom =
        """
        <project><artifactId>orders</artifactId><dependencies><dependency>
          <groupId>org.apache.kafka</groupId><artifactId>kafka-clients</artifactId>
          <version>%s</version>
        </dependency></dependencies></project>
        """;
    project.replace(RELAY, "transactional.id", "bootstrap.servers");
    project.replace(RELAY, "initTransactions()", "send(null).get()");
    project.write("orders/pom.xml", pom.formatted(before));
    project.commit();
    project.write("orders/pom.xml", pom.formatted(now));
    Path orders = project.root().resolve("orders");
    ResolvedModule module =
        new ResolvedModule(
            orders,
            List.of(),
            List.of(),
            orders.resolve("target"),
            Map.of("org.apache.kafka:kafka-clients", "2.8.2"),
            Map.of(),
            List.of(),
            List.of(),
            CompiledClasses.UNKNOWN);
    LintRequest request =
        new LintRequest(project.root(), List.of(orders), LintSettings.defaults(), List.of(module));

    LintResult result =
        new Checker(new Linter(BuiltInRules.ruleSet()), request)
            .run(new Comparison(false, Optional.of("HEAD")));

    assertThat(result.findings()).hasSize(introduced);
    assertThat(result.known().preexisting()).hasSize(1 - introduced);
  }

  @Test
  void saysWhatCouldNotBeAnalyzedInTheMergeBase() throws Exception {
    project.replace(RELAY, "class Relay", "class");
    project.commit();
    project.write(RELAY, relay("orders-tx"));

    assertThat(project.run("--changed-since=HEAD").err())
        .contains("Relay.java:1:1: note: This could not be analyzed in the merge base");
  }

  @ParameterizedTest
  @ValueSource(strings = {"mian", "--all", ""})
  void unknownRevisionIsAnError(String revision) {
    Call.Outcome outcome = project.run("--changed-since=" + revision);

    assertThat(outcome.exitCode()).isEqualTo(2);
    assertThat(outcome.err()).contains("Git knows no revision '" + revision + "'", "git fetch");
  }

  @Test
  void shallowCloneIsAnErrorWithTheRemedy() throws Exception {
    project.deploy(3);
    project.commit();
    project.git("clone", "-q", "--no-local", "--depth=1", "--no-single-branch", ".", "../shallow");

    Call.Outcome outcome = project.run("--changed-since=origin/main", "../shallow");

    assertThat(outcome.exitCode()).isEqualTo(2);
    assertThat(outcome.err()).contains("shallow clone", "fetch-depth: 0");
  }
}
