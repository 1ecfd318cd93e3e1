package dev.eoslint.cli;

import static dev.eoslint.cli.SharedLibraryProject.CLIENT;
import static dev.eoslint.cli.SharedLibraryProject.PROPERTIES;
import static dev.eoslint.cli.SharedLibraryProject.RENTALS;
import static dev.eoslint.cli.SharedLibraryProject.SOURCES;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What fails without any option, and what stays green because its cure is visible. */
final class DefaultGateTest {

  private static final String SETTINGS = RENTALS + PROPERTIES;
  private static final String LISTENER = RENTALS + SOURCES + "Starts.java";
  private static final String UNIQUE_PART = "${HOSTNAME:${random.uuid}}";
  private static final String KEY = "\"Idempotency-Key\", ride.eventId()";

  private ScratchProject project;

  @BeforeEach
  void createCorrectProject(@TempDir Path folder) throws Exception {
    project = SharedLibraryProject.create(folder);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          ${POD_NAME}              |               |                                 | 0
          ${SLOT}                  |               |                                 | 0
          ${SLOT:${POD_NAME}}      |               |                                 | 0
          ${POD_NAME:local}        |               |                                 | 1
          ${spring.application.name} |             |                                 | 1
          ${random.int(10)}        |               |                                 | 1
          ${SLOT}                  | start.sh      | export SLOT=a                   | 1
          ${POD_NAME}              | start.sh      | export POD_NAME=rentals         | 1
          ${POD_NAME}              | start.sh      | export POD_NAME=$(hostname)     | 0
          ${SLOT}                  | start.sh      | export SLOT=$HOSTNAME           | 0
          ${SLOT}                  | infra/main.tf | env = { SLOT = "a" }            | 1
          ${SLOT}                  | Dockerfile    | ENV SLOT=a                      | 1
          ${POD_NAME}              | compose.yaml  | services: {rentals: {image: bikes/rentals, environment: [POD_NAME=a]}} | 1
          """)
  void idPassesWithAPartFromOutsideThatNoFileFixes(
      String part, String file, String text, int exitCode) throws IOException {
    project.replace(SETTINGS, UNIQUE_PART, part);
    if (file != null) {
      project.write(RENTALS + "/" + file, text + "\n");
    }

    Call.Outcome outcome = project.run();

    assertThat(outcome.exitCode()).as(outcome.toString()).isEqualTo(exitCode);
    assertThat(outcome.out()).containsPattern("(?i)transaction(al)?[. ]id");
    assertThat(project.run("--fail-on-unchecked").exitCode()).isOne();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          "Idempotency-Key", org.port.Context.eventId()                  | 0
          "Idempotency-Key", ride.eventId() + org.port.Context.step()    | 0
          "Idempotency-Key", "" + ride.hashCode()                        | 1
          "Idempotency-Key", java.util.UUID.randomUUID().toString()      | 1
          "X-Request-Id", ride.eventId()                                 | 1
          "X-Request-Id", org.port.Context.eventId()                     | 1
          """)
  void requestPassesWithAnIdempotencyKeyThatWasNotTraced(String header, int exitCode)
      throws IOException {
    project.replace(CLIENT, KEY, header);

    Call.Outcome outcome = project.run();

    assertThat(outcome.exitCode()).as(outcome.toString()).isEqualTo(exitCode);
  }

  @Test
  void visibleCureIsNamedApartFromTheReviewOfItsListener() throws IOException {
    project.replace(CLIENT, KEY, "\"Idempotency-Key\", org.port.Context.eventId()");
    project.replace(
        LISTENER, "deposits.charge(ride);", "deposits.charge(ride); org.port.Locks.release(ride);");

    assertThat(project.run().out())
        .containsPattern("Deposits.java:\\d+:\\d+: info: .*\\[not-checked]")
        .containsPattern("Starts.java:\\d+:\\d+: warning: .*\\[not-checked]");
  }

  @Test
  void doubtIsAWarningAndFailsOnlyWhereWarningsDo() throws IOException {
    project.replace(SETTINGS, "read_committed", "${LEVEL}");

    assertThat(project.run().exitCode()).isOne();
    assertThat(project.run("--fail-on=error").exitCode()).isZero();
    assertThat(project.run("--fail-on=error", "--fail-on-unchecked").exitCode()).isOne();
    assertThat(project.run("--no-fail-on-unchecked").exitCode()).isZero();
  }

  @Test
  void entryOfADoubtHoldsWithAndWithoutTheOption() throws IOException {
    project.replace(SETTINGS, "read_committed", "${LEVEL}");
    project.run("baseline");

    assertThat(project.run("--fail-on-stale-baseline").exitCode()).isZero();
    assertThat(project.run("--fail-on-stale-baseline", "--fail-on-unchecked").exitCode()).isZero();
  }

  @Test
  void entryFailsOnceItsMistakeIsFixedButNotAfterARename() throws IOException {
    SharedLibraryProject.removeKey(project);
    project.run("baseline");
    project.replace(CLIENT, "void charge(", "void collect(");
    project.replace(LISTENER, ".charge(", ".collect(");
    assertThat(project.run().exitCode()).isZero();

    project.replace(CLIENT, ".body(", ".header(" + KEY + ").body(");
    assertThat(project.run().exitCode()).isOne();
    assertThat(project.run().err()).contains("accepts a mistake that is fixed", "--prune");
    assertThat(project.run("--no-fail-on-stale-baseline").exitCode()).isZero();
  }

  @Test
  void onlyACommentAcceptsAFileThatWasNotRead() throws IOException {
    String nested =
        "new Object() { Object inner() { return ".repeat(8) + "null" + "; } }".repeat(8);
    project.replace(LISTENER, "class Starts {", "class Starts { Object options = " + nested + ";");
    project.run("baseline");
    assertThat(project.run().exitCode()).isEqualTo(3);
    assertThat(project.run("--no-fail-on-incomplete").exitCode()).isOne();

    project.replace(
        LISTENER, "class Starts {", "// eoslint:ignore[not-checked] reviewed\nclass Starts {");
    assertThat(project.run().exitCode()).isZero();
    assertThat(project.run("--fail-on-incomplete").exitCode()).isEqualTo(3);
  }

  @Test
  void ownWriterOfTheInputDoesNotExcuseTheIsolationLevel() throws IOException {
    project.replace(SETTINGS, Repositories.COMMITTED, "");
    project.write(
        RENTALS + SOURCES + "Replay.java",
        """
        package bikes;
        import org.apache.kafka.clients.producer.*;
        class Replay {
          public static void main(String[] args) {
            new KafkaProducer<String, String>(java.util.Map.of()).send(new ProducerRecord<>("Starts", args[0]));
          }
        }
        """);

    assertThat(project.findings("--min-severity=warning"))
        .contains(LISTENER + " pipeline-reads-uncommitted");
  }

  @Test
  void constantIdOfASingleInstancePasses() throws IOException {
    project.replace(SETTINGS, UNIQUE_PART, "a");
    project.write(".eoslint.yml", "instances: 1");

    Call.Outcome outcome = project.run();

    assertThat(outcome.exitCode()).as(outcome.toString()).isZero();
  }
}
