package dev.eoslint.cli;

import static dev.eoslint.cli.ScratchProject.BASELINE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import java.io.IOException;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** A place that was not checked is accepted for its checks and its value, and for no others. */
final class UncheckedAcceptanceTest {
  private static final String LEVEL = "SPRING_KAFKA_CONSUMER_ISOLATION_LEVEL";
  private static final String AUTO_COMMIT = "SPRING_KAFKA_CONSUMER_ENABLE_AUTO_COMMIT";
  private static final String CODE = "src/main/java/Ferry.java";
  private static final String CONFIG = "src/main/resources/application.properties";
  private static final String TERRAFORM = "infra/main.tf";
  private static final String SCRIPT = "deploy/run.sh";
  private static final String YAML = "deploy/task.yaml";

  private static final String SETTINGS =
      """
      spring.kafka.producer.transaction-id-prefix=ferry-${HOSTNAME}-
      spring.kafka.consumer.enable-auto-commit=false
      spring.kafka.consumer.isolation-level=read_committed
      """;
  private static final String LISTENER =
      """
      import org.springframework.kafka.annotation.KafkaListener;
      import org.springframework.kafka.core.KafkaTemplate;
      @org.springframework.stereotype.Component
      record Ferry(KafkaTemplate<String, String> kafka, org.port.Vessel vessel) {
        @KafkaListener(topics = "bookings", groupId = "bookings")
        void confirm(String booking) {
          %s
          kafka.send("confirmed", booking);
        }
      }
      """;
  private static final String CALL = LISTENER.formatted("vessel.hail(booking);");
  private static final String MAP =
      "locals {\n  env = {\n    " + LEVEL + " = var.level\n    PORT = 80\n  }\n}\n";
  private static final String BLOCKS =
      "env {\n  name = \"%s\"\n  value = var.level\n}\nenv {\n  name = \"PORT\"\n  value = 80\n}\n"
          .formatted(LEVEL);
  private static final String ITEMS =
      "env:\n  - name: %s\n    value: $(level)\n  - name: PORT\n    value: 80\n".formatted(LEVEL);
  private static final String EMBEDDED =
      "start: |\n  export PORT=80\n  export %s=$level\n".formatted(LEVEL);
  private static final String COMMAND =
      "docker run -e PASSWORD=hunter2 -e %s=$level \\\n  -p 80 ferry\n".formatted(LEVEL);

  /** As release aa2cf930 wrote them for {@link #MAP} and {@link #CALL}. */
  private static final String OLD_ENTRIES =
      """
      {"eoslintBaseline": 1}
      {"file": "infra/main.tf", "rule": "not-checked", "symbol": "", "checksum": "99fc", "accepts": {"severity": "error"}}
      {"file": "src/main/java/Ferry.java", "rule": "not-checked", "symbol": "Ferry.confirm", "checksum": "19ef", "accepts": {"severity": "error", "kind": "remote-call", "safeCalls": 0}}
      """;

  private ScratchProject project;

  @BeforeEach
  void createProject(@TempDir Path folder) throws IOException {
    project = new ScratchProject(folder.toRealPath());
    project.write(".eoslint.yml", "failOnUnchecked: true\nfailOnStaleBaseline: true\n");
    project.setUpContainers();
    project.write(CONFIG, SETTINGS);
    project.write(CODE, LISTENER.formatted(""));
  }

  static Stream<Arguments> otherChecksAndValues() {
    return Stream.of(
        arguments(TERRAFORM, MAP, "var.level", "\"read_uncommitted\""),
        arguments(TERRAFORM, MAP, LEVEL, AUTO_COMMIT),
        arguments(TERRAFORM, BLOCKS, "var.level", "\"read_uncommitted\""),
        arguments(TERRAFORM, BLOCKS, "var.level", "var.level == \"\" ? \"read_uncommitted\" : x"),
        arguments(TERRAFORM, MAP.replace("var.level", "try(\n      a,\n      b)"), "b)", "c)"),
        arguments(YAML, ITEMS, "$(level)", "read_uncommitted"),
        arguments(YAML, EMBEDDED, "$level", "read_uncommitted"),
        arguments(SCRIPT, COMMAND, "$level", "$level -e " + AUTO_COMMIT + "=true"),
        arguments(CONFIG, SETTINGS.replace("${HOSTNAME}", "${TX}"), "${TX}", "${REGION}"),
        arguments(CODE, CALL, "hail", "steer"));
  }

  @ParameterizedTest
  @MethodSource
  void otherChecksAndValues(String file, String content, String old, String replacement)
      throws Exception {
    accept(file, content);
    project.replace(file, old, replacement);

    assertThat(project.findings("--no-baseline", "--changed-since=HEAD"))
        .containsExactly(file + " not-checked");
    project.run("baseline", "--prune");
    assertThat(project.findings()).containsExactly(file + " not-checked");
    project.run("baseline");
    assertThat(project.run("--changed-since=HEAD").exitCode()).isZero();
  }

  static Stream<Arguments> editsBesideAPlaceLeaveItAccepted() {
    return Stream.of(
        arguments(TERRAFORM, MAP, "80", "81"),
        arguments(TERRAFORM, BLOCKS, "80", "81"),
        arguments(TERRAFORM, BLOCKS, "value = var.level", "value   = var.level # see the wiki"),
        arguments(YAML, ITEMS, "80", "81"),
        arguments(YAML, EMBEDDED, "80", "81"),
        arguments(SCRIPT, COMMAND, "80", "81"),
        arguments(CODE, CALL, "vessel.hail(", "\nvessel\n.hail( /* once */ "));
  }

  @ParameterizedTest
  @MethodSource
  void editsBesideAPlaceLeaveItAccepted(String file, String content, String old, String replacement)
      throws Exception {
    accept(file, content);
    project.replace(file, old, replacement);

    assertThat(project.run().exitCode()).isZero();
    assertThat(project.run("--no-baseline", "--changed-since=HEAD").exitCode()).isZero();
  }

  @Test
  void anUnchangedPlaceThatGainsACheckIsNew() throws Exception {
    accept(
        SCRIPT,
        "export TUNING=$level\n",
        SETTINGS.replace("read_committed", "${TUNING:read_committed}"));
    project.replace(CONFIG, "=false", "=${TUNING:false}");

    assertThat(project.findings()).containsExactly(SCRIPT + " not-checked");
    assertThat(project.run("--verbose").err()).contains("its check, value or call has changed");
    assertThat(project.findings("--no-baseline", "--changed-since=HEAD"))
        .containsExactly(SCRIPT + " not-checked");
    assertThat(project.run("baseline").err()).contains("(1 added, 1 removed)");

    project.replace(CONFIG, "=${TUNING:false}", "=false");
    assertThat(project.run().exitCode()).isZero();
  }

  @Test
  void anUpdateForOneCheckKeepsTheOthers() throws Exception {
    accept(SCRIPT, COMMAND.replace("$level", "$level -e " + AUTO_COMMIT + "=true"));
    String entries = project.read(BASELINE);
    project.run("baseline", "--select=auto-commit");

    assertThat(project.read(BASELINE))
        .isEqualTo(entries)
        .contains("\"checks\": \"auto-commit isolation-level\"")
        .doesNotContain("hunter2", "$level", "true");
  }

  @Test
  void aRunWithoutTheOptionNamesTheChangedPlace() throws Exception {
    accept(TERRAFORM, MAP);
    project.write(".eoslint.yml", "");
    assertThat(project.run().err()).contains("isolation-level 1 accepted");

    project.replace(TERRAFORM, "var.level", "\"read_uncommitted\"");
    assertThat(project.run().err()).contains("isolation-level 1 not checked");
  }

  @Test
  void oldEntriesAcceptOnlyTheirUnchangedPlaces() throws IOException {
    project.write(TERRAFORM, MAP);
    project.write(CODE, CALL);
    project.write(BASELINE, OLD_ENTRIES);
    Call.Outcome unchanged = project.run("--verbose");
    assertThat(unchanged.exitCode()).isZero();
    assertThat(unchanged.err()).doesNotContain(BASELINE + ":");

    project.replace(TERRAFORM, LEVEL, AUTO_COMMIT);
    project.replace(CODE, "hail", "steer");
    assertThat(project.findings("--min-severity=warning"))
        .containsExactly(TERRAFORM + " not-checked", CODE + " not-checked");
  }

  @Test
  void checksWithoutAValueAreRefused() throws Exception {
    accept(TERRAFORM, MAP);
    project.replace(BASELINE, "\"value\"", "\"other\"");

    Call.Outcome outcome = project.run();
    assertThat(outcome.exitCode()).isEqualTo(2);
    assertThat(outcome.err()).contains(":2: A baseline entry must have both checks and a value");
  }

  private void accept(String file, String content, String settings) throws Exception {
    project.write(CONFIG, settings);
    accept(file, content);
  }

  private void accept(String file, String content) throws Exception {
    project.write(file, content);
    project.run("baseline", "--fail-on=info");
    assertThat(project.read(BASELINE)).contains(file + "\", \"rule\": \"not-checked\"");
    project.git("init", "-q");
    project.commit();
  }
}
