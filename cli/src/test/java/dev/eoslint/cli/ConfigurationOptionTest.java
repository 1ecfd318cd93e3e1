package dev.eoslint.cli;

import static dev.eoslint.cli.SharedLibraryProject.RENTALS;
import static dev.eoslint.cli.SharedLibraryProject.REPAIRS;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The command line attaches production settings, also from another repository. */
final class ConfigurationOptionTest {
  private static final String GATE = "--min-severity=warning";
  private static final String FILE = "../ops/prod.yml";
  private static final String OPTION = "--configuration=" + RENTALS + "=" + FILE + "#rentals";
  private static final String WRONG =
      "rentals:\n  spring.kafka.consumer.enable-auto-commit: true\n";
  private static final String AUTO_COMMITS = " auto-commit-in-transactional-loop";

  private ScratchProject project;

  @BeforeEach
  void create(@TempDir Path folder) throws Exception {
    project = SharedLibraryProject.create(folder);
    project.write(FILE, WRONG);
  }

  @Test
  void fileOutsideTheRootFailsOnlyItsApplication() {
    assertThat(project.findings(GATE)).isEmpty();
    assertThat(project.findings(GATE, OPTION, RENTALS))
        .singleElement()
        .asString()
        .endsWith("ops/prod.yml" + AUTO_COMMITS);
    assertThat(project.findings(GATE, OPTION, REPAIRS)).isEmpty();
  }

  @Test
  void ignoredFileIsRead() throws IOException {
    project.write(".gitignore", "jdk=17/");
    project.write("jdk=17/prod.yml", WRONG);
    assertThat(project.findings(GATE, "--configuration=jdk=17/prod.yml#rentals"))
        .containsExactly("jdk=17/prod.yml" + AUTO_COMMITS);
  }

  @ParameterizedTest
  @CsvSource({
    "gone.yml, no file 'gone.yml'",
    "gone=../ops/prod.yml, no folder 'gone'",
    "../ops/prod.yml#gone, nothing under 'gone'",
    "../bad.yml, is malformed"
  })
  void unusableEntryIsAnError(String entry, String reason) throws IOException {
    project.write("../bad.yml", "a: [");
    Call.Outcome outcome = project.run("--configuration", entry, RENTALS);
    assertThat(outcome.exitCode()).isEqualTo(2);
    assertThat(outcome.err()).contains(reason);
  }

  @Test
  void itsFindingStaysInTheBaselineThroughARunWithoutIt() {
    assertThat(project.run("baseline", OPTION).exitCode()).isZero();
    assertThat(project.run("baseline").exitCode()).isZero();
    assertThat(project.findings(GATE, OPTION)).isEmpty();
  }

  @Test
  void fixLeavesTheOtherRepositoryAlone() throws IOException {
    assertThat(project.run("fix", "--unsafe", OPTION).exitCode()).isOne();
    assertThat(project.read(FILE)).isEqualTo(WRONG);
  }

  @Test
  void onlyACommittedFileCanChangeSinceTheMergeBase() throws Exception {
    project.write("ops/prod.yml", WRONG.replace("true", "false"));
    project.git("init", "-q");
    project.commit();
    project.write("ops/prod.yml", WRONG.replace("true", "false # Reworded."));
    assertThat(project.findings(GATE, "--no-fail-on-unchecked", "--changed-since=HEAD", OPTION))
        .isEmpty();
    project.write("ops/prod.yml", WRONG);
    assertThat(project.findings(GATE, "--changed-since=HEAD", OPTION.replace("../", "")))
        .containsExactly("ops/prod.yml" + AUTO_COMMITS);
  }

  @ParameterizedTest
  @ValueSource(strings = {"json", "sarif", "github", "gitlab"})
  void reportsNameTheFile(String format) {
    assertThat(project.run(GATE, OPTION, "--format", format).out()).contains("ops/prod.yml");
  }
}
