package dev.eoslint.cli;

import static dev.eoslint.cli.ScratchProject.BASELINE;
import static dev.eoslint.cli.ScratchProject.HARDCODED;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** {@code fix} and {@code baseline} act on what fails the build, and on selected rules. */
final class OnlyWhatFailsTest {

  private static final String RADAR = "radar/src/main/java/Radar.java";
  private static final String ACKS = "acks-not-all";

  private ScratchProject project;

  /** The project has a warning on its id, and an info on {@code acks}. */
  @BeforeEach
  void createProject(@TempDir Path folder) throws IOException {
    project = ScratchProject.create(folder);
    project.write(
        RADAR,
        """
        import java.util.Properties;
        import org.apache.kafka.clients.producer.*;

        class Radar {
          public static void main(String[] args) throws Exception {
            Properties settings = new Properties();
            settings.put("acks", "1");
            try (var producer = new KafkaProducer<String, String>(settings)) {
              producer.send(new ProducerRecord<>("positions", "here")).get();
            }
          }
        }
        """);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          --fail-on=warning         | ''                             | true  | false
          --fail-on=never           | ''                             | true  | false
          --fail-on=error           | ''                             | false | false
          --fail-on=info            | ''                             | true  | true
          --select=acks-not-all     | ''                             | false | true
          --select=client-configuration | ''                             | false | false
          --ignore=unchecked-send   | 'rules: {acks-not-all: info}'    | true  | false
          --fail-on=warning         | 'rules: {acks-not-all: warning}' | true  | true
          """)
  void theCountTheBaselineAndTheFixAgree(String option, String settings, boolean id, boolean acks)
      throws IOException {
    project.write(".eoslint.yml", settings);

    String summary = project.run("check", option).err();
    project.run("baseline", option);
    project.run("fix", "--unsafe", "--no-baseline", option);

    assertThat(summary.contains("fixable with 'eoslint fix'")).as(summary).isEqualTo(acks);
    assertThat(summary.contains("--unsafe")).as(summary).isEqualTo(id);
    assertThat(project.read(BASELINE).contains(ACKS)).isEqualTo(acks);
    assertThat(project.read(BASELINE).contains(HARDCODED)).isEqualTo(id);
    assertThat(project.read(RADAR).contains("\"all\"")).isEqualTo(acks);
    assertThat(project.read(ScratchProject.RELAY).contains("HOSTNAME")).isEqualTo(id);
  }

  @Test
  void bothSayWhatTheyLeft() {
    assertThat(project.run("baseline").err()).contains("1 finding does not fail the build");
    assertThat(project.run("fix").err()).contains("select its rule: " + ACKS + ".");
  }

  @Test
  void whatAcceptsTheHintOnAPodNameStaysValid() throws IOException {
    project.deploy(2);
    project.replace(ScratchProject.RELAY, "orders-tx\"", "orders-\" + System.getenv(\"HOSTNAME\")");
    project.run("baseline", "--fail-on=info", "--min-confidence=low");
    String stored = project.read(BASELINE);

    assertThat(project.run("--fail-on-stale-baseline").exitCode()).isZero();
    project.run("baseline");
    assertThat(project.read(BASELINE)).isEqualTo(stored).contains("random-transactional-id");

    String comment = "// eoslint:ignore[random-transactional-id] short transactions\n";
    project.replace(ScratchProject.RELAY, "settings.put(", comment + "settings.put(");
    assertThat(project.findings("--no-baseline")).containsExactly(RADAR + " " + ACKS);
  }

  @Test
  void theEntryOfAnInfoStays() throws IOException {
    project.run("baseline", "--fail-on=info");
    String stored = project.read(BASELINE);

    assertThat(project.run("baseline").err()).contains("2 entries (0 added, 0 removed).");
    assertThat(project.read(BASELINE)).isEqualTo(stored);
    assertThat(project.findings()).isEmpty();
  }
}
