package dev.eoslint.cli;

import static dev.eoslint.cli.CachedProject.isReused;
import static dev.eoslint.cli.ScratchProject.RELAY;
import static org.assertj.core.api.Assertions.assertThat;

import dev.eoslint.analyzer.lint.Linter;
import dev.eoslint.analyzer.source.path.Disk;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.function.Supplier;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class ResultReuseTest {

  @TempDir private Path folder;
  private ScratchProject project;
  private CachedProject cached;

  @BeforeEach
  void createProject() throws IOException {
    use(ScratchProject.create(folder));
    project.write("orders/pom.xml", Repositories.pom("shop", "orders"));
  }

  private void use(ScratchProject other) {
    project = other;
    cached = new CachedProject(other, folder);
  }

  private void assertMissThenHit(String... options) throws IOException {
    assertThat(cached.reuses(options)).as("first run").isFalse();
    assertThat(cached.reuses(options)).as("second run").isTrue();
  }

  @Test
  void reusedFailureFailsWithoutLoadingTheRules() throws Exception {
    Call.Outcome first = cached.call().run("--quiet", "--format=text", "--format=sarif=a.sarif");
    Supplier<Linter> none =
        () -> {
          throw new AssertionError("The linter is needed.");
        };

    assertThat(first.exitCode()).isOne();
    assertThat(cached.call().with(none).run("--quiet", "--format=text", "--format=sarif=a.sarif"))
        .isEqualTo(first);
  }

  @Test
  void editThatKeepsSizeAndTimeIsSeen() throws Exception {
    assertMissThenHit();
    cached.replaceUnnoticed(RELAY, "orders-tx", "orders-ty");
    assertMissThenHit();
  }

  @Test
  void touchAndBuildOutputChangeNothing() throws Exception {
    assertMissThenHit();
    Files.setLastModifiedTime(project.root().resolve(RELAY), FileTime.fromMillis(1000));
    project.write("orders/target/classes/application.properties", "acks=1");
    project.write("orders/target/generated-sources/Relay.java", ScratchProject.relay("other"));
    project.write("build.log", "done");

    assertThat(cached.reuses()).isTrue();
  }

  @Test
  void generatedClassThatAListenerUsesIsAnInput() throws Exception {
    String client = "orders/target/generated-sources/openapi/bank/PayoutsApi.java";
    project.write(
        "orders/src/main/java/Prizes.java",
        """
        class Prizes {
          bank.PayoutsApi api;
          @org.springframework.kafka.annotation.KafkaListener(topics = "prizes")
          void on(String prize) { api.createPayout(prize); }
        }
        """);
    assertMissThenHit();
    project.write(client, "package bank; class PayoutsApi { int one; }");
    assertMissThenHit();
    cached.replaceUnnoticed(client, "one", "two");
    assertMissThenHit();
  }

  @Test
  void handWrittenFolderWithTheNameOfOutputIsSeen() throws Exception {
    assertMissThenHit();
    project.write("orders/bin/Tool.java", ScratchProject.relay("tool-tx").replace("Relay", "Tool"));

    assertMissThenHit();
    assertThat(cached.call().run().out()).contains("tool-tx");
  }

  @Test
  void ignoredFileThatGitStartsToTrackIsSeen() throws Exception {
    project.write(".gitignore", "k8s/\n");
    project.deploy(3);
    project.git("init", "-q");
    assertMissThenHit();
    project.git("add", "--force", "k8s");

    assertMissThenHit();
    assertThat(cached.call().run().out()).contains(ScratchProject.REPLICAS);
  }

  @Test
  void fileOutsideOfTheNamedPathIsSeen() throws Exception {
    assertMissThenHit(RELAY);
    project.deploy(3);
    assertMissThenHit(RELAY);
  }

  @Test
  void optionsEnvironmentAndProgramArePartOfTheKey() throws Exception {
    Files.writeString(cached.program(), "build 1");
    cached.call().run();

    assertThat(isReused(cached.call().with("BUILD_NUMBER", "2").run())).isTrue();
    assertThat(isReused(cached.call().run("--format=junit"))).isFalse();
    assertThat(isReused(cached.call().with("FORCE_COLOR", "1").run())).isFalse();
    assertThat(isReused(cached.call().atTerminal().run())).isFalse();
    Files.writeString(cached.program(), "build 2");
    assertThat(isReused(cached.call().run())).isFalse();
  }

  @Test
  void jarsAndTheirSourcesAreInputs() throws Exception {
    StarterProject starter = StarterProject.create(folder);
    assertMissThenHit(starter.option());
    Files.copy(starter.jar(), starter.jar().resolveSibling("shop-kafka-1.2-sources.jar"));
    assertMissThenHit(starter.option());
    Files.write(starter.jar(), new byte[(int) Files.size(starter.jar())]);
    assertMissThenHit(starter.option());
  }

  @Test
  void mapsOfPeersAreInputs() throws Exception {
    Repositories company = new Repositories(folder);
    use(company.service("ledger", "payments", "", ""));
    assertMissThenHit();
    company.orders("");
    assertMissThenHit();
    cached.replaceUnnoticed("../maps/orders.json", "payments", "receipts");
    assertMissThenHit();
  }

  @Test
  void revisionThatMovesIsSeen() throws Exception {
    project.git("init", "-qb", "main");
    project.commit();
    project.git("branch", "base");
    project.deploy(3);
    project.commit();
    assertMissThenHit("--changed-since=base");
    project.git("branch", "-f", "base", "main");
    assertMissThenHit("--changed-since=base");
    project.move(RELAY, "orders/src/main/java/Moved.java");
    assertMissThenHit("--changed-since=base");
    project.git("add", "-A");
    assertMissThenHit("--changed-since=base");
  }

  @Test
  void incompleteRunIsNotKept() throws Exception {
    project.replace(RELAY, "producer.initTransactions();", "producer.initTransactions(;");

    assertThat(cached.call().run().exitCode()).isEqualTo(3);
    assertThat(isReused(cached.call().run())).isFalse();
  }

  @Test
  void reportThatCannotBeWrittenFailsAReusedRun() throws Exception {
    cached.call().run("--format=sarif=../a.sarif");
    Files.delete(folder.resolve("a.sarif"));
    Files.createDirectory(folder.resolve("a.sarif"));

    Call.Outcome outcome = cached.call().run("--format=sarif=../a.sarif");

    assertThat(isReused(outcome)).isTrue();
    assertThat(outcome.exitCode()).isEqualTo(3);
    assertThat(outcome.err()).contains("cannot be written");
  }

  @Test
  void turnedOffItWritesNothing() throws Exception {
    cached.call().run("--no-cache");
    cached.call().with("EOSLINT_CACHE", "off").with("HOME", cached.cache().toString()).run();

    assertThat(cached.cache()).doesNotExist();
    assertThat(project.root().resolve("off")).doesNotExist();
  }

  @Test
  void cacheHoldsNoSecret() throws Exception {
    use(
        new Repositories(folder)
            .service(
                "ledger",
                "in",
                "out",
                "api.secret=hunter2\n"
                    + Repositories.PREFIX
                    + "tx-${api.secret}-\nspring.kafka.producer.acks=1"));
    project.write(
        "src/main/java/Tool.java",
        ScratchProject.relay("tool-tx")
            .replace(
                "settings.put(", "settings.put(\"ssl.key.password\", \"hunter2\"); settings.put("));
    assertMissThenHit("--color=always", "--exclude=hunter2", "--format=html=../map.html");

    StringBuilder stored = new StringBuilder();
    for (Path entry : Disk.list(cached.cache().resolve("results"))) {
      stored.append(Files.readString(entry, StandardCharsets.ISO_8859_1));
    }
    assertThat(stored)
        .contains("tool-tx", "autofix", "<value of api.secret>")
        .doesNotContain("hunter2");
  }
}
