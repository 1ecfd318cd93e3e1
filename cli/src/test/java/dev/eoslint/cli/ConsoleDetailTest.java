package dev.eoslint.cli;

import static dev.eoslint.cli.ScratchProject.BASELINE;
import static dev.eoslint.cli.ScratchProject.HARDCODED;
import static dev.eoslint.cli.ScratchProject.RELAY;
import static dev.eoslint.cli.ScratchProject.REPLICAS;
import static org.assertj.core.api.Assertions.assertThat;

import dev.eoslint.cli.Call.Outcome;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** How much the console says, and how it fits a terminal. */
final class ConsoleDetailTest {

  private ScratchProject project;

  @BeforeEach
  void createProject(@TempDir Path folder) throws IOException {
    project = ScratchProject.create(folder);
  }

  @Test
  void quietPrintsOnlyTheFindings() {
    Outcome usual = project.run();

    assertThat(project.run("--quiet")).isEqualTo(new Outcome(1, usual.out(), ""));
    assertThat(project.run("-q", "--ignore", HARDCODED)).isEqualTo(new Outcome(0, "", ""));
    assertThat(project.run("-q", "-v").exitCode()).isEqualTo(2);
  }

  @Test
  void quietStillSaysWhatFailsTheRun() throws IOException {
    project.write("Job.kt", "import org.apache.kafka.clients.producer.KafkaProducer\n");
    assertThat(project.run("-q").err()).isEmpty();
    assertThat(project.run("-q", "--fail-on-gaps").err())
        .startsWith("Job.kt:1:")
        .contains(": gap: ");

    project.write(RELAY, ScratchProject.relay("\""));
    assertThat(project.run("-q").err()).contains(": incomplete: ");
  }

  @Test
  void statisticsCountByRuleTheMostFrequentFirst() throws IOException {
    project.deploy(3);
    project.write("stock/src/main/java/Relay.java", ScratchProject.relay("stock-tx"));
    project.write("returns/src/main/java/Relay.java", ScratchProject.relay("returns-tx"));

    Outcome outcome = project.run("--statistics");

    assertThat(outcome.out().lines())
        .satisfiesExactly(
            line -> assertThat(line).startsWith("2  warning  " + HARDCODED),
            line -> assertThat(line).startsWith("1  error    " + REPLICAS));
    assertThat(outcome.exitCode()).isOne();
    Outcome json = project.run("--statistics", "--format", "gitlab");
    assertThat(json.out()).isEqualTo(project.run("--format", "gitlab").out());
    assertThat(json.err()).startsWith(outcome.out());
  }

  @ParameterizedTest
  @ValueSource(strings = {"check --color=never", "check --color=always", "check --help"})
  void terminalGetsLinesThatBreakBetweenWords(String command) {
    String[] arguments = command.split(" ", -1);
    Call.Outcome wide =
        Call.in(project.root()).with(ScratchProject::linter).atTerminal().run(arguments);
    Call.Outcome narrow =
        Call.in(project.root())
            .with(ScratchProject::linter)
            .atTerminal()
            .with("COLUMNS", "60")
            .run(arguments);

    assertThat(narrow.out()).isNotEqualTo(wide.out()).isEqualToNormalizingWhitespace(wide.out());
    assertThat((narrow.out() + narrow.err()).replaceAll("\\e\\[[\\d;]*m", "").lines())
        .filteredOn(line -> !line.contains(" | "))
        .allMatch(line -> line.length() <= 60);
    assertThat(narrow.out().lines())
        .containsAll(wide.out().lines().filter(line -> line.contains(" | ")).toList());
  }

  @Test
  void pipeGetsOneLinePerFinding() {
    assertThat(
            Call.in(project.root()).with(ScratchProject::linter).with("COLUMNS", "60").run().out())
        .hasLineCount(1);
  }

  @Test
  void findingThatAStrongerRuleTookOverIsNotGone() throws IOException {
    assertThat(project.run("baseline").exitCode()).isZero();
    project.deploy(3);

    assertThat(project.run().err())
        .contains("the same code is now reported as " + REPLICAS)
        .doesNotContain("is gone", "--prune");
    assertThat(project.run("baseline", "--prune").err()).contains("1 entry (0 added, 0 removed)");
    assertThat(project.run("baseline").err()).contains("1 entry (1 added, 1 removed)");
  }

  @Test
  void staleEntriesAreCapped() throws IOException {
    assertThat(project.run("baseline").exitCode()).isZero();
    String stored = project.read(BASELINE);
    project.write(BASELINE, stored + stored.substring(stored.indexOf('\n') + 1).repeat(8));

    String notes = project.run().err();
    assertThat(notes.lines()).filteredOn(line -> line.contains("is gone")).hasSize(5);
    assertThat(notes).contains("Not shown: 3 more stale baseline entries.");
    assertThat(project.run("--verbose").err().lines())
        .filteredOn(line -> line.contains("is gone"))
        .hasSize(8);
  }

  @Test
  void baselineKeepsItsLineEndingsAndIsLeftAloneWithoutAChange() throws IOException {
    assertThat(project.run("baseline").exitCode()).isZero();
    String windows = "\uFEFF" + project.read(BASELINE).replace("\n", "\r\n");
    project.write(BASELINE, windows);

    assertThat(project.run("baseline").exitCode()).isZero();
    assertThat(project.read(BASELINE)).isEqualTo(windows);

    project.deploy(3);
    assertThat(project.run("baseline").exitCode()).isZero();
    assertThat(project.read(BASELINE)).contains(REPLICAS).endsWith("\r\n").doesNotContain("}\n");
  }

  @ParameterizedTest
  @ValueSource(strings = {"TODO", "fixme!", "TODO: say why this is safe", "why it is right here"})
  void placeholderIsNoReasonButStillSuppresses(String reason) throws IOException {
    suppress(reason);

    assertThat(project.findings()).containsExactly(RELAY + " suppression-without-reason");
  }

  @ParameterizedTest
  @ValueSource(strings = {"TODO: remove when the second replica comes", "\u5355\u5b9e\u4f8b"})
  void ownWordsAreAReason(String reason) throws IOException {
    suppress(reason);

    assertThat(project.findings()).isEmpty();
  }

  private void suppress(String reason) throws IOException {
    project.replace(RELAY, "-tx\");", "-tx\"); // eoslint:ignore[" + HARDCODED + "] " + reason);
  }
}
