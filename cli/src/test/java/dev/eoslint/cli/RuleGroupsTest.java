package dev.eoslint.cli;

import static dev.eoslint.cli.ScratchProject.HARDCODED;
import static dev.eoslint.cli.ScratchProject.RELAY;
import static org.assertj.core.api.Assertions.assertThat;

import dev.eoslint.analyzer.lint.RuleCatalogue;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The name of a group works wherever that of a rule does. */
final class RuleGroupsTest {

  private static final RuleCatalogue CATALOGUE = ScratchProject.linter().catalogue();

  private ScratchProject project;

  @BeforeEach
  void createProject(@TempDir Path folder) throws IOException {
    project = ScratchProject.create(folder);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          ''                                     | --select=main-checks                                     | 1
          ''                                     | --select=flink,offsets                                   | 0
          ''                                     | --ignore=main-checks                                     | 0
          ''                                     | --select=main-checks --ignore=shared-transactional-id    | 0
          ''                                     | --select=shared-transactional-id --ignore=main-checks    | 1
          ''                                     | --select=hardcoded-transactional-id --ignore=main-checks | 1
          ''                                     | --select=main-checks --ignore=main-checks                | 0
          rules: {hardcoded-transactional-id: off} | --select=main-checks                                   | 0
          rules: {shared-transactional-id: off}  | --select=main-checks                                     | 0
          rules: {shared-transactional-id: off}  | --select=shared-transactional-id                         | 1
          rules: {main-checks: off}              | --select=hardcoded-transactional-id                      | 1
          """)
  void selectionDecidesWhatRuns(String settings, String arguments, int findings)
      throws IOException {
    project.write(".eoslint.yml", settings);

    assertThat(project.findings(arguments.split(" ", -1))).hasSize(findings);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          rules: {main-checks: error}                                   | error
          rules: {main-checks: {severity: info}}                        | info
          rules: {main-checks: off, hardcoded-transactional-id: error}  | error
          rules: {hardcoded-transactional-id: error, main-checks: off}  | error
          rules: {shared-transactional-id: info, main-checks: error}    | info
          overrides: [{paths: [orders], rules: {main-checks: error}}]   | error
          overrides: [{paths: [other], rules: {main-checks: error}}]    | warning
          overrides: [{paths: [orders], rules: {hardcoded-transactional-id: info, main-checks: off}}] | info
          {rules: {hardcoded-transactional-id: error}, overrides: [{paths: [orders], rules: {main-checks: info}}]} | info
          """)
  void settingsDecideTheSeverity(String settings, String severity) throws IOException {
    project.write(".eoslint.yml", settings);

    assertThat(project.run().out()).containsPattern(": " + severity + ": .*\\[" + HARDCODED);
  }

  @Test
  void commentSilencesTheRulesOfTheGroup() throws IOException {
    project.replace(RELAY, "-tx\");", "-tx\"); // eoslint:ignore[main-checks] one instance");

    assertThat(project.findings()).isEmpty();
    assertThat(project.run().err()).contains("1 suppressed");
  }

  @Test
  void annotationSilencesTheRulesOfTheGroup() throws IOException {
    project.replace(
        RELAY, "class Relay", "@SuppressWarnings(\"eoslint:shared-transactional-id\") class Relay");

    assertThat(project.findings()).isEmpty();
  }

  @Test
  void suppressionIsUnusedOnlyIfAllRulesOfTheGroupRan() throws IOException {
    project.replace(RELAY, "-tx\");", "-tx\"); // eoslint:ignore[offsets] none are sent");

    assertThat(project.run().out())
        .contains(HARDCODED, "info: The suppression of 'offsets' matches no finding.");
    assertThat(project.findings("--ignore=group-id-missing"))
        .containsExactly(RELAY + " " + HARDCODED);
  }

  @Test
  void suggestsTheNearestGroup() throws IOException {
    String question = "There is no rule 'main-check'. Did you mean 'main-checks'?";
    assertThat(project.run("--select=main-check").err()).contains(question);

    project.replace(RELAY, "-tx\");", "-tx\"); // eoslint:ignore[main-check] one instance");
    assertThat(project.run().out()).contains(question);

    project.write(".eoslint.yml", "rules: {main-check: off}");
    assertThat(project.run().err()).contains(question);
  }

  @Test
  void pipeGetsOneRuleOnEachLineWithItsGroups() {
    List<String> lines = project.run("rules").out().lines().toList();

    assertThat(lines.get(0)).matches("Rule +Severity +Confidence +Default +Title +Fixable +Groups");
    assertThat(lines.get(1))
        .startsWith("auto-commit-in-transactional-loop ")
        .endsWith(" auto-commit,main-checks");
    assertThat(lines.stream().skip(1).map(line -> line.split(" ", 2)[0]))
        .containsExactlyInAnyOrderElementsOf(CATALOGUE.names());
  }

  @Test
  void terminalGetsHeadingsWithTheMainChecksFirst() {
    String listing =
        Call.in(project.root()).with(ScratchProject::linter).atTerminal().run("rules").out();

    assertThat(listing)
        .startsWith(
            """
            main-checks: The four main checks
            It holds the groups auto-commit, isolation-level, shared-transactional-id, idempotency-keys.

            auto-commit: Auto-commit in a transactional pipeline
            """);
    assertThat(CATALOGUE.names())
        .allSatisfy(rule -> assertThat(listing).containsOnlyOnce("\n  " + rule + " "));
  }

  @Test
  void terminalGetsCustomRulesLast() {
    assertThat(Call.in(project.root()).atTerminal().run("rules").out())
        .containsSubsequence("suppressions: Suppressions\n", "Other rules\n", "sample-rule");
  }

  @Test
  void explainListsTheRulesOfAGroup() {
    Call.Outcome outcome = project.run("explain", "main-checks");

    assertThat(outcome.out())
        .contains(HARDCODED, "pipeline-reads-uncommitted")
        .doesNotContain("dual-write");
    assertThat(outcome.exitCode()).isZero();
  }
}
