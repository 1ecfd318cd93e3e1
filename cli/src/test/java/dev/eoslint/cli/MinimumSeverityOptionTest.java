package dev.eoslint.cli;

import static dev.eoslint.cli.ScratchProject.HARDCODED;
import static dev.eoslint.cli.ScratchProject.RELAY;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Where the minimum of severity can be given, and what the summary says of it. */
final class MinimumSeverityOptionTest {

  private static final String NO_INFOS =
      "Infos were not looked for; see them with --min-severity=info.";

  private ScratchProject project;

  @BeforeEach
  void createProject(@TempDir Path folder) throws IOException {
    project = ScratchProject.create(folder);
  }

  @ParameterizedTest
  @ValueSource(strings = {"check", "fix"})
  void summarySaysWhatWasNotLookedFor(String command) {
    assertThat(project.run(command, "--min-severity=warning").err()).contains(NO_INFOS);
    assertThat(project.run(command, "--min-severity=error").err())
        .contains("Warnings and infos were not looked for");
  }

  @Test
  void optionOverridesTheSettingsFile() throws IOException {
    project.write(".eoslint.yml", "minimumSeverity: warning");

    assertThat(project.run().err()).contains(NO_INFOS);
    assertThat(project.run("--min-severity=info").err()).doesNotContain("not looked for");
  }

  @Test
  void reportsNameOnlyAMinimumAboveInfo() {
    assertThat(project.run("--min-severity=warning", "--format=markdown").out())
        .contains("Infos were not looked for");
    assertThat(project.run("--min-severity=warning", "--format=json").out())
        .contains("\"minimumSeverity\": \"warning\"");
    assertThat(project.run("--format=json").out()).doesNotContain("minimumSeverity");
  }

  @Test
  void resultOfAnotherMinimumIsNotReused(@TempDir Path outside) throws IOException {
    Path jar = Files.writeString(outside.resolve("eoslint.jar"), "program");
    Path cache = outside.resolve("cache");
    cached(cache, jar).run("--min-severity=warning");

    assertThat(cached(cache, jar).run("--min-severity=warning").err())
        .contains("is reused", NO_INFOS);
    assertThat(cached(cache, jar).run().err()).doesNotContain("is reused", NO_INFOS);
  }

  @Test
  void mapAndWhyIgnoreTheMinimumOfTheSettingsFile() throws IOException {
    String map = project.run("map", "--format=html").out();
    project.write(".eoslint.yml", "minimumSeverity: error");

    assertThat(project.run("map", "--format=html").out()).contains(HARDCODED).isEqualTo(map);
    assertThat(project.run("why", RELAY + ":7").out()).contains(HARDCODED);
    assertThat(project.run("map", "--min-severity=error").err())
        .contains("There is no option '--min-severity'.");
  }

  @Test
  void namesTheNearestLevel() {
    Call.Outcome outcome = project.run("baseline", "--min-severity=warnings");

    assertThat(outcome.err())
        .contains("'warnings' is not a value of --min-severity. Did you mean 'warning'?");
    assertThat(outcome.exitCode()).isEqualTo(2);
  }

  private Call cached(Path cache, Path jar) {
    return Call.in(project.root()).with(ScratchProject::linter).caching(cache, jar);
  }
}
