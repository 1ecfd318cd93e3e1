package dev.eoslint.cli;

import static dev.eoslint.cli.ScratchProject.BASELINE;
import static dev.eoslint.cli.ScratchProject.HARDCODED;
import static dev.eoslint.cli.ScratchProject.RELAY;
import static dev.eoslint.cli.ScratchProject.REPLICAS;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A service with a {@code .mvn} of its own, in a repository that holds its manifest. */
final class ServiceFolderTest {

  private static final String POM = "<project><artifactId>orders</artifactId></project>";
  private static final String SENDER =
      """
      import java.util.Map;
      import org.apache.kafka.clients.producer.*;

      class Sender {
        public static void main(String[] args) {
          var producer = new KafkaProducer<String, String>(Map.of("acks", "0"));
          producer.send(new ProducerRecord<>("crates", "one"));
        }
      }
      """;

  private ScratchProject project;

  @BeforeEach
  void createService(@TempDir Path folder) throws IOException {
    project = ScratchProject.create(folder);
    Files.delete(project.root().resolve(".eoslint.yml"));
    project.write("orders/pom.xml", POM);
    project.write("orders/.mvn/wrapper/maven-wrapper.properties", "");
  }

  /** Until then, the service is a project of its own. */
  private void joinRepository() throws IOException {
    Files.createDirectory(project.root().resolve(".git"));
  }

  @Test
  void pathGivesTheFindingsAndFingerprintsOfTheWholeRun() throws IOException {
    joinRepository();
    project.deploy(3);

    assertThat(project.findings("orders")).containsExactly(RELAY + " " + REPLICAS);
    assertThat(project.run("--format", "gitlab", "orders").out())
        .isEqualTo(project.run("--format", "gitlab").out());
  }

  @Test
  void wholeRunNamesTheFilesOfAServiceThatItIgnores() throws IOException {
    joinRepository();
    project.write("orders/.eoslint.yml", "");
    project.write("orders/" + BASELINE, "");
    project.write(".github/workflows/eoslint.yml", "name: eoslint");
    String settings = "orders/.eoslint.yml";

    assertThat(project.run().err())
        .contains(settings + ":1:1: note: ", "orders/" + BASELINE, "run eoslint on 'orders' alone")
        .doesNotContain("workflows", "put a settings file");
    assertThat(project.run("--layout=log").err()).contains(settings + ":1:1: note: ");
    assertThat(project.run("--format=github").out()).doesNotContain(settings);
    assertThat(project.run("--format=markdown").out()).contains(settings);
    assertThat(project.run("orders").err()).doesNotContain("ignores");
    assertThat(project.run("--no-baseline", "--config", settings).err()).doesNotContain("ignores");
  }

  @Test
  void baselineThatNoRunFindsNeedsASettingsFile() throws IOException {
    joinRepository();
    project.write("tools/src/main/java/Sender.java", SENDER);
    project.write("tools/" + BASELINE, "");

    assertThat(project.run("tools").err()).contains("tools/" + BASELINE, "put a settings file");
    assertThat(project.run("orders").err()).doesNotContain("ignores");
  }

  @Test
  void buildThatListsTheServiceNeedsNoRepository() throws IOException {
    project.write(
        "pom.xml",
        "<project><artifactId>shop</artifactId><modules><module>orders</module></modules></project>");
    project.deploy(3);

    assertThat(project.findings("orders")).containsExactly(RELAY + " " + REPLICAS);
  }

  @Test
  void sampleThatTheBuildDoesNotListStaysAlone() throws IOException {
    joinRepository();
    project.write("pom.xml", "<project><artifactId>shop</artifactId></project>");
    project.deploy(3);

    assertThat(project.findings("orders")).containsExactly(RELAY + " " + HARDCODED);
  }

  @Test
  void repositoryOfItsOwnStaysAlone() throws IOException {
    joinRepository();
    Files.createDirectory(project.root().resolve("orders/.git"));
    project.deploy(3);

    assertThat(project.findings("orders")).containsExactly(RELAY + " " + HARDCODED);
  }

  @Test
  void settingsAndBaselineAboveApply() throws IOException {
    joinRepository();
    project.write(".eoslint.yml", "instances: {orders: 2}");
    assertThat(project.findings("orders")).containsExactly(RELAY + " " + REPLICAS);

    assertThat(project.run("baseline", "orders").exitCode()).isZero();
    assertThat(project.read(BASELINE)).contains(RELAY);
    assertThat(project.findings("orders")).isEmpty();
  }

  @Test
  void ownBaselineKeepsItsPathsAndHidesNoNewFinding() throws IOException {
    assertThat(project.run("baseline", "orders").exitCode()).isZero();
    String stored = project.read("orders/" + BASELINE);
    joinRepository();

    assertThat(project.findings("orders")).isEmpty();
    assertThat(project.run("baseline", "orders").err()).contains("(0 added, 0 removed)");
    assertThat(project.read("orders/" + BASELINE)).isEqualTo(stored);

    project.deploy(3);
    assertThat(project.findings("orders")).containsExactly(RELAY + " " + REPLICAS);
    assertThat(project.run("baseline", "orders").err()).contains("(1 added, 1 removed)");
    assertThat(project.read("orders/" + BASELINE))
        .isEqualTo(stored.replace(HARDCODED, REPLICAS).replace("warning", "error"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "exclude: [src/main/java/Relay.java]",
        "overrides: [{paths: [src], rules: {hardcoded-transactional-id: off}}]",
        "instances: 2",
        "guarantees: {'Sender.main': exactly-once, 'Nobody.run': exactly-once}"
      })
  void ownSettingsKeepTheirMeaningAndTheFingerprints(String settings) throws IOException {
    project.write("orders/src/main/java/Sender.java", SENDER);
    String without = fingerprints();
    project.write("orders/.eoslint.yml", settings);
    String alone = fingerprints();
    joinRepository();

    assertThat(fingerprints()).isEqualTo(alone).isNotEqualTo(without);
  }

  @Test
  void settingsAboveNamePipelinesFromTheRoot() throws IOException {
    project.write("orders/src/main/java/Sender.java", SENDER);
    assertThat(project.run("baseline", "--fail-on=info", "orders").exitCode()).isZero();
    project.write(".eoslint.yml", "guarantees: {'orders:Sender.main': exactly-once}");

    assertThat(project.findings("orders"))
        .containsExactly("orders/src/main/java/Sender.java unmet-guarantee");
  }

  @Test
  void committedMapStaysUpToDate() throws IOException {
    project.write("orders/src/main/java/Sender.java", SENDER);
    assertThat(
            project.run("map", "--format", "markdown=orders/eoslint-map.md", "orders").exitCode())
        .isZero();
    joinRepository();

    assertThat(project.read("orders/eoslint-map.md")).contains("`src/main/java/Sender.java`");
    assertThat(project.run("map", "--check", "orders").err()).contains("is up to date");
  }

  @Test
  void changedSinceComparesWithTheServicesEarlierSettings()
      throws IOException, InterruptedException {
    project.write("orders/.eoslint.yml", "instances: 1");
    project.git("init", "-q");
    project.commit();
    assertThat(project.findings("--changed-since", "HEAD", "orders")).isEmpty();

    project.write("orders/.eoslint.yml", "instances: 2");
    assertThat(project.findings("--changed-since", "HEAD", "orders"))
        .containsExactly(RELAY + " " + REPLICAS);
    project.commit();
    assertThat(project.findings("--changed-since", "HEAD", "orders")).isEmpty();
  }

  @Test
  void excludeOptionMatchesFromTheServiceToo() throws IOException {
    joinRepository();

    assertThat(project.findings("--exclude", "src/main/**", "orders")).isEmpty();
    assertThat(project.findings("--exclude", "orders/src/main/**", "orders")).isEmpty();
  }

  @Test
  void verboseNamesWhatIsInUse() throws IOException {
    project.write(
        "orders/pom.xml",
        POM.replace(
            "</project>",
            "<dependencies><dependency><groupId>org.apache.kafka</groupId><artifactId>kafka-clients</artifactId><version>3.7.1</version></dependency></dependencies></project>"));
    assertThat(project.run("baseline", "orders").exitCode()).isZero();
    project.write(".eoslint.yml", "");

    for (String command : List.of("check", "baseline", "fix", "map")) {
      assertThat(project.run(command, "--verbose", "orders").err())
          .startsWith("Version: eoslint ")
          .contains("Root: " + project.root() + "\n")
          .contains("Settings: " + project.root().resolve(".eoslint.yml") + "\n")
          .contains("Baseline: " + project.root().resolve("orders").resolve(BASELINE) + "\n")
          .contains("Kafka clients: 3.7.1 in orders\n");
    }
    assertThat(project.run("-v", "--kafka-version", "4.0.1", "orders").err())
        .contains("Kafka clients: 4.0.1 in ")
        .doesNotContain("3.7.1");
    assertThat(project.run("orders").err()).doesNotContain("Root:");
  }

  private String fingerprints() {
    return project
        .run("--format", "json", "orders")
        .out()
        .lines()
        .filter(line -> line.contains("\"fingerprint\""))
        .toList()
        .toString();
  }
}
