package dev.eoslint.cli;

import static dev.eoslint.cli.ScratchProject.RELAY;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A finding on less reliable evidence is shown, and only fails a strict run. */
final class StrictModeTest {

  private static final String LOWERED = "failure-skipped-then-committed";
  private static final String ADVICE = "unused-suppression";

  private ScratchProject project;

  @BeforeEach
  void createProject(@TempDir Path folder) throws IOException {
    project = ScratchProject.create(folder);
    project.write(
        RELAY,
        """
        import org.springframework.beans.factory.annotation.Autowired;
        import org.springframework.kafka.annotation.KafkaListener;

        @org.springframework.stereotype.Component
        class Relay {
          // eoslint:ignore[acks-not-all] The ledger has no producer any more.
          @Autowired com.ledger.LedgerClient ledger;

          // A default check searches a listener that asks for uncommitted records.
          @KafkaListener(topics = "orders", properties = "isolation.level=read_uncommitted")
          void book(String order) {
            try {
              ledger.book(order);
            } catch (Exception e) {
              e.printStackTrace();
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
          ''                                               | .        | info    | 0
          ''                                               | --strict | warning | 1
          strict: true                                     | .        | warning | 1
          strict: false                                    | --strict | warning | 1
          guarantees: {Relay.book: at-most-once}           | .        | warning | 1
          rules: {failure-skipped-then-committed: on}      | .        | info    | 0
          rules: {failure-skipped-then-committed: warning} | .        | warning | 1
          rules: {failure-skipped-then-committed: info}    | --strict | info    | 0
          """)
  void settingsDecideTheSeverity(String settings, String argument, String severity, int exitCode)
      throws IOException {
    project.write(".eoslint.yml", settings);

    Call.Outcome outcome = project.run(argument);

    assertThat(outcome.out()).containsPattern(": " + severity + ": .*\\[" + LOWERED);
    assertThat(outcome.exitCode()).isEqualTo(exitCode);
  }

  @Test
  void summarySaysWhatAStrictRunWouldAdd() {
    assertThat(project.run().err())
        .contains("With --strict, the run would fail on 1 more finding.");
    assertThat(project.run("--fail-on=error").err()).contains("would warn about 1 more finding.");
    assertThat(project.run("--strict").err()).doesNotContain("--strict");
    assertThat(project.run("--min-severity=warning").err()).doesNotContain("--strict");
  }

  @Test
  void baselineAcceptsWhatAStrictRunFailsOnOnlyIfItIsStrict() {
    assertThat(project.run("baseline").err()).contains("2 findings do not fail the build");
    assertThat(project.run("--strict").exitCode()).isOne();
    assertThat(project.run("baseline", "--strict").err()).contains("(1 added, 0 removed)");
    assertThat(project.run("--strict").exitCode()).isZero();
    assertThat(project.run("baseline", "--prune").err()).doesNotContain("not added");
  }

  @Test
  void severityThatTheUserHasSetIsNotCountedAsLowered() throws IOException {
    project.write(".eoslint.yml", "rules: {" + LOWERED + ": info}");

    Call.Outcome outcome = project.run();

    assertThat(outcome.out() + outcome.err()).contains(LOWERED).doesNotContain("strict");
  }

  @ParameterizedTest
  @ValueSource(strings = {"text", "github", "gitlab", "markdown"})
  void loweredFindingIsListedBeforeAnInfoOnAnEarlierLine(String format) {
    String report = project.run("--format", format, "--fail-on=info").out();

    assertThat(report).contains(LOWERED);
    assertThat(report.lastIndexOf(LOWERED)).isLessThan(report.indexOf(ADVICE));
  }

  @Test
  void jsonNamesTheEvidenceAndKeepsTheFingerprint() {
    String byDefault = project.run("--format=json").out();

    assertThat(byDefault)
        .contains("\"evidence\": \"unknown-call\"", "\"lowered\": true", "\"lowered\": 1");
    assertThat(fingerprints(byDefault))
        .isNotEmpty()
        .isEqualTo(fingerprints(project.run("--format=json", "--strict").out()));
  }

  private static List<String> fingerprints(String json) {
    return json.lines().filter(line -> line.contains("\"fingerprint\"")).toList();
  }
}
