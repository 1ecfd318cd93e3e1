package dev.eoslint.cli;

import static dev.eoslint.cli.ScratchProject.BASELINE;
import static dev.eoslint.cli.ScratchProject.HARDCODED;
import static dev.eoslint.cli.ScratchProject.RELAY;
import static org.assertj.core.api.Assertions.assertThat;

import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.rule.Confidence;
import dev.eoslint.analyzer.rule.Problem;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class BaselineCommandTest {

  private static final String BILLING = "billing/src/main/java/Relay.java";
  private static final String CONFIG = "billing/src/main/resources/application.yml";
  private static final String BAD_ACKS = "spring:\n  kafka:\n    producer:\n      acks: most\n";

  /** Version 1 as released. Later releases must keep reading these very bytes. */
  private static final String VERSION_1 =
      """
      {"eoslintBaseline": 1}
      {"file": "billing/src/main/resources/application.yml", "rule": "invalid-guarantee-value", "symbol": "spring.kafka.producer.acks", "checksum": "79af"}
      {"file": "orders/src/main/java/Relay.java", "rule": "hardcoded-transactional-id", "symbol": "Relay.main", "checksum": "8dce"}
      """;

  private static final String CURRENT =
      VERSION_1
          .replace("79af\"", "79af\", \"accepts\": {\"severity\": \"error\"}")
          .replace("8dce\"", "8dce\", \"accepts\": {\"severity\": \"warning\"}");

  private ScratchProject project;

  @BeforeEach
  void createProjectWithBaseline(@TempDir Path folder) throws IOException {
    project = ScratchProject.create(folder);
    project.write(CONFIG, BAD_ACKS);
    project.write(BASELINE, VERSION_1);
  }

  @Test
  void writesSortedEntriesWithoutValues() throws IOException {
    Files.delete(project.root().resolve(BASELINE));

    Call.Outcome outcome = project.run("baseline");

    assertThat(outcome.exitCode()).isZero();
    assertThat(outcome.err()).contains("2 entries (2 added, 0 removed).");
    assertThat(project.read(BASELINE)).isEqualTo(CURRENT);
  }

  @Test
  void checkPassesAndCountsWhatItLeftOut() {
    Call.Outcome outcome = project.run("--format", "json");

    assertThat(outcome.exitCode()).isZero();
    assertThat(outcome.err()).contains("No new findings, 2 in the baseline.");
    assertThat(outcome.out()).contains("\"baselined\": 2");
    assertThat(project.findings("--no-baseline")).hasSize(2);
  }

  @ParameterizedTest
  @CsvSource({
    "'(', '(\n/* why */ '",
    "settings, config",
    "orders-tx, orders-2",
    "Relay, Forwarder"
  })
  void entrySurvivesAnEdit(String old, String replacement) throws IOException {
    project.replace(RELAY, old, replacement);

    assertThat(project.run().err()).contains("No new findings, 2 in the baseline.");
  }

  @Test
  void entryFollowsAMovedFile() throws IOException {
    project.move(RELAY, BILLING);

    assertThat(project.run("baseline", "--prune").err()).contains("(0 added, 0 removed)");
    assertThat(project.read(BASELINE)).contains(BILLING).doesNotContain(RELAY);
  }

  @Test
  void secondInstanceIsNewAndKeepsItsFingerprint() throws IOException {
    String profile = "---\nspring.config.activate.on-profile: %s\n" + BAD_ACKS;
    project.write(CONFIG, profile.formatted("eu") + profile.formatted("us"));

    List<String> all = fingerprints(project.run("billing", "--format=json", "--no-baseline"));

    assertThat(fingerprints(project.run("--format=json"))).containsExactly(all.get(1));
    assertThat(project.read(BASELINE)).isEqualTo(VERSION_1);
  }

  @Test
  void fixingOneFileDoesNotExcuseAnother() throws IOException {
    project.move(RELAY, BILLING);
    project.write(RELAY, "class Relay {}");

    assertThat(project.findings()).containsExactly(BILLING + " " + HARDCODED);
    assertThat(project.run().err())
        .contains(BASELINE + ":3:1: note: Stale baseline entry", "eoslint baseline --prune");
    assertThat(project.run("baseline", "--prune").err()).contains("1 entry (0 added, 1 removed)");
    assertThat(project.findings()).containsExactly(BILLING + " " + HARDCODED);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "billing",
        "--select=invalid-guarantee-value",
        "--ignore=" + HARDCODED,
        "--exclude=orders/**"
      })
  void limitedRunLeavesOtherEntriesAlone(String limit) throws IOException {
    project.write(BASELINE, CURRENT);
    project.write(RELAY, "class Relay {}");

    assertThat(project.run(limit).err()).contains("1 in the baseline").doesNotContain("Stale");
    assertThat(project.run("baseline", limit).exitCode()).isZero();
    assertThat(project.read(BASELINE)).isEqualTo(CURRENT);
  }

  @Test
  void entryOfAFindingHiddenByConfidenceIsNotStale(@TempDir Path folder) throws IOException {
    Path shop = SampleFolder.create(folder).path();
    SampleRule unsure =
        new SampleRule(() ->
            List.of(
                Problem.at(Site.startOf("Relay.java"), "Perhaps.").withConfidence(Confidence.LOW)));

    assertThat(Call.in(shop).with(unsure).run("baseline").err()).contains("0 entries");
    assertThat(Call.in(shop).with(unsure).run("baseline", "--min-confidence=low").err())
        .contains("1 added");
    assertThat(Call.in(shop).with(unsure).run("baseline").err())
        .contains("1 entry (0 added, 0 removed)");
  }

  @Test
  void incompleteAnalysisDropsNothing() throws IOException {
    project.replace(RELAY, "class Relay {", "class {");

    assertThat(project.run("baseline").exitCode()).isEqualTo(3);
    assertThat(project.read(BASELINE)).isEqualTo(VERSION_1);
  }

  @Test
  void readsWhatWindowsEditorsSave() throws IOException {
    project.write(BASELINE, "\uFEFF" + VERSION_1.replace("\n", "\r\n\r\n"));

    assertThat(project.findings()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "'1}', '1}\n<<<<<<< HEAD', ':2: The baseline has a merge conflict'",
    "'1}', '2, \"more\": []}', ':1: The baseline has version 2'",
    "eoslintBaseline, other, ':1: The baseline must start with'",
    "'Relay.main\"', Relay.main, ':3: Each line'",
    "'8dce\"', '8dce\", \"accepts\": {}', ':3: The severity of a baseline entry'",
    "symbol, name, ':2: A baseline entry needs'",
    "orders/, ../, ':3: The file of a baseline entry'"
  })
  void damagedFileIsRefusedAndLeftUntouched(String old, String damage, String error)
      throws IOException {
    project.replace(BASELINE, old, damage);

    for (String command : List.of("check", "baseline")) {
      Call.Outcome outcome = project.run(command);
      assertThat(outcome.exitCode()).isEqualTo(2);
      assertThat(outcome.err()).contains(BASELINE + error);
    }
    assertThat(project.read(BASELINE)).isEqualTo(VERSION_1.replace(old, damage));
  }

  private static List<String> fingerprints(Call.Outcome json) {
    return json.out().lines().filter(line -> line.contains("\"fingerprint\"")).toList();
  }
}
