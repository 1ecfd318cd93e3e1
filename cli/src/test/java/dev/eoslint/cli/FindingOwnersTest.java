package dev.eoslint.cli;

import static dev.eoslint.cli.SharedLibraryProject.CHARGE;
import static dev.eoslint.cli.SharedLibraryProject.KEYLESS;
import static dev.eoslint.cli.SharedLibraryProject.LIBRARY;
import static dev.eoslint.cli.SharedLibraryProject.PROPERTIES;
import static dev.eoslint.cli.SharedLibraryProject.RENTALS;
import static dev.eoslint.cli.SharedLibraryProject.REPAIRS;
import static dev.eoslint.cli.SharedLibraryProject.SOURCES;
import static dev.eoslint.cli.SharedLibraryProject.addListener;
import static dev.eoslint.cli.SharedLibraryProject.addService;
import static dev.eoslint.cli.SharedLibraryProject.removeKey;
import static dev.eoslint.cli.SharedLibraryProject.turnOffTransactions;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A finding belongs to the application that it harms, wherever its line is. */
final class FindingOwnersTest {

  private static final String GATE = "--min-severity=warning";
  private static final String MANIFEST = "deploy/rentals.yaml";
  private static final String SHARED_ID = MANIFEST + " " + ScratchProject.REPLICAS;

  private ScratchProject project;

  @BeforeEach
  void create(@TempDir Path folder) throws Exception {
    project = SharedLibraryProject.create(folder);
  }

  @Test
  void callInALibraryBelongsToItsLineAndToItsCaller() throws IOException {
    assertThat(project.findings(GATE)).isEmpty();
    removeKey(project);

    assertThat(project.findings(GATE, RENTALS)).containsExactly(KEYLESS);

    assertThat(project.findings(GATE, LIBRARY)).containsExactly(KEYLESS);
    assertThat(project.findings(GATE, LIBRARY, RENTALS)).containsExactly(KEYLESS);
    assertThat(project.findings(GATE, REPAIRS)).isEmpty();
  }

  @Test
  void callerWithoutATransactionIsNotHarmedAndCountsTheFinding() throws IOException {
    removeKey(project);
    addListener(project, REPAIRS, "Starts", CHARGE);
    project.write(REPAIRS + PROPERTIES, Repositories.COMMITTED);

    assertThat(project.findings(GATE)).containsExactly(KEYLESS);
    assertThat(project.findings(GATE, REPAIRS)).isEmpty();
    assertThat(project.run(GATE, REPAIRS).err())
        .contains(". Other parts of the project have 1 finding.");
    assertThat(project.run(GATE, "--format=json", REPAIRS).out())
        .contains("\"outsideSelection\": 1");
  }

  @Test
  void eachOfTwoCallersOwnsTheOneFinding() throws IOException {
    removeKey(project);
    addListener(project, REPAIRS, "Starts", CHARGE);

    assertThat(project.findings(GATE, RENTALS)).containsExactly(KEYLESS);
    assertThat(project.findings(GATE, REPAIRS)).containsExactly(KEYLESS);
  }

  @Test
  void singleFileCountsWhatItsApplicationHasElsewhere() throws IOException {
    removeKey(project);

    assertThat(project.run(GATE, RENTALS + SOURCES + "Starts.java").err())
        .contains("No findings. Other parts of the project have 1 finding.");
  }

  @Test
  void sourceFolderLeavesOutTheRestOfItsModule() throws IOException {
    project.write(
        RENTALS + "/scripts/producer.properties",
        "bootstrap.servers=kafka:9092\ntransactional.id=replay\n");

    assertThat(project.findings(GATE, RENTALS)).hasSize(1);
    assertThat(project.findings(GATE, RENTALS + "/src")).isEmpty();
  }

  @Test
  void listenerInASharedLibraryBelongsToItsUsers() throws IOException {
    removeKey(project);
    addListener(project, RENTALS, "Starts", "");
    addListener(
        project,
        LIBRARY,
        "Fines",
        "kafka.executeInTransaction(all -> { "
            + CHARGE
            + " return all.send(\"fined\", \"x\"); });");

    assertThat(project.findings(GATE, REPAIRS)).contains(KEYLESS);

    addListener(project, LIBRARY, "Fines", CHARGE);
    assertThat(project.findings(GATE, REPAIRS)).containsExactly(KEYLESS);
  }

  @Test
  void pollLoopThatSpringStartsInALibraryBelongsToTheServicesThatSwitchItOn() throws IOException {
    String loop = LIBRARY + SOURCES + "Odometer.java";
    project.write(
        loop,
        """
        package bikes;
        import java.util.*;
        import org.apache.kafka.clients.consumer.KafkaConsumer;
        class Odometer {
          void count() {
            KafkaConsumer<String, String> rides = new KafkaConsumer<>(Map.of("group.id", "miles"));
            rides.subscribe(List.of("Starts-done"));
            while (true) {
              rides.poll(java.time.Duration.ofSeconds(1)).forEach(System.out::println);
            }
          }
        }
        """);
    project.write(
        LIBRARY + SOURCES + "Ignition.java",
        """
        package bikes;
        @org.springframework.stereotype.Component
        @org.springframework.boot.autoconfigure.condition.ConditionalOnProperty("odometer")
        class Ignition implements org.springframework.boot.CommandLineRunner {
          public void run(String... args) { new Odometer().count(); }
        }
        """);
    project.write(REPAIRS + PROPERTIES, project.read(REPAIRS + PROPERTIES) + "odometer=on\n");

    assertThat(project.findings(GATE, REPAIRS))
        .containsExactly(loop + " transactional-topic-read-uncommitted");
    assertThat(project.findings(GATE, RENTALS)).isEmpty();
  }

  @Test
  void moduleThatDependsOnAServiceIsHarmedOnlyIfItStartsTheListeners() throws IOException {
    String tool = "backend/tool";
    removeKey(project);
    addService(project, "tool");
    project.replace("backend/pom.xml", "</modules>", "<module>tool</module></modules>");
    project.replace(tool + "/pom.xml", "common", "rentals");
    assertThat(project.findings(GATE, tool)).containsExactly(KEYLESS);

    project.write(tool + SOURCES + "App.java", "package bikes; class Report {}");
    assertThat(project.findings(GATE, tool)).isEmpty();
    assertThat(project.findings(GATE, RENTALS)).containsExactly(KEYLESS);
  }

  @Test
  void sharedConsumerHarmsOnlyTheServiceThatReadsATransactionalTopic() throws IOException {
    String reader = LIBRARY + SOURCES + "Feed.java";
    project.write(
        reader,
        """
        package bikes;
        import java.util.*;
        import org.apache.kafka.clients.consumer.KafkaConsumer;
        public class Feed {
          public static KafkaConsumer<String, String> open() {
            return new KafkaConsumer<>(Map.of("group.id", "feed"));
          }
        }
        """);
    addService(project, "maps");
    project.replace("backend/pom.xml", "</modules>", "<module>maps</module></modules>");
    addReader(REPAIRS, "Starts-done");
    addReader("backend/maps", "Starts");
    turnOffTransactions(project, "backend/maps");
    String uncommitted = reader + " transactional-topic-read-uncommitted";

    assertThat(project.findings(GATE, REPAIRS)).containsExactly(uncommitted);
    assertThat(project.findings(GATE, RENTALS, "backend/maps")).isEmpty();
    assertThat(project.run(GATE, RENTALS, "backend/maps").err())
        .contains("Other parts of the project have 1 finding");
  }

  @Test
  void manifestBesideTheBuildBelongsToWhatItDeploys() throws IOException {
    deployWithOneId();

    assertThat(project.findings(GATE, "backend")).containsExactly(SHARED_ID);
    assertThat(project.findings(GATE, RENTALS)).containsExactly(SHARED_ID);
    assertThat(project.findings(GATE, REPAIRS, LIBRARY)).isEmpty();
  }

  @Test
  void baselineOfAServiceAcceptsAndPrunesItsFindingsOutsideItsFolder() throws IOException {
    String baseline = "backend/" + ScratchProject.BASELINE;
    deployWithOneId();
    project.write("backend/.eoslint.yml", "");

    project.run("baseline", "backend");
    assertThat(project.read(baseline)).contains("\"../" + MANIFEST);
    assertThat(project.findings(GATE, "backend")).isEmpty();

    project.run("baseline", "--prune", REPAIRS);
    assertThat(project.read(baseline)).contains(MANIFEST);

    project.replace(MANIFEST, "SPRING_KAFKA_PRODUCER_TRANSACTION_ID_PREFIX", "LABEL");
    project.run("baseline", "--prune", "backend");
    assertThat(project.read(baseline)).doesNotContain(MANIFEST);
  }

  @Test
  void fixLeavesAFileOutsideItsPathsAndSaysSo() throws IOException {
    String settings =
        project.read(RENTALS + PROPERTIES) + "spring.kafka.consumer.enable-auto-commit=true\n";
    Files.delete(project.root().resolve(RENTALS + PROPERTIES));
    project.write(LIBRARY + PROPERTIES, settings);

    assertThat(project.run("check").err()).contains("fixable");
    assertThat(project.run("check", RENTALS).err()).doesNotContain("fixable");

    Call.Outcome outcome = project.run("fix", "--unsafe", RENTALS);

    assertThat(outcome.exitCode()).isOne();
    assertThat(outcome.out() + outcome.err()).contains("which is not among the files to fix");
    assertThat(project.read(LIBRARY + PROPERTIES)).isEqualTo(settings);
  }

  private void addReader(String module, String topic) throws IOException {
    project.write(
        module + SOURCES + "Reader.java",
        """
        package bikes;
        import org.apache.kafka.clients.consumer.KafkaConsumer;
        class Reader {
          public static void main(String[] args) {
            KafkaConsumer<String, String> feed = Feed.open();
            feed.subscribe(java.util.List.of("%s"));
            while (true) {
              feed.poll(java.time.Duration.ofSeconds(1)).forEach(System.out::println);
            }
          }
        }
        """
            .formatted(topic));
  }

  private void deployWithOneId() throws IOException {
    project.write(
        MANIFEST,
        """
        apiVersion: apps/v1
        kind: Deployment
        metadata: {name: rentals}
        spec:
          replicas: 3
          template:
            spec:
              containers:
                - name: rentals
                  image: bikes/rentals
                  env:
                    - {name: SPRING_KAFKA_PRODUCER_TRANSACTION_ID_PREFIX, value: rentals-}
        """);
  }
}
