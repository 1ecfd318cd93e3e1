package dev.eoslint.cli;

import static dev.eoslint.cli.ScratchProject.BASELINE;
import static dev.eoslint.cli.SharedLibraryProject.CHARGE;
import static dev.eoslint.cli.SharedLibraryProject.CLIENT;
import static dev.eoslint.cli.SharedLibraryProject.KEYLESS;
import static dev.eoslint.cli.SharedLibraryProject.PROPERTIES;
import static dev.eoslint.cli.SharedLibraryProject.RENTALS;
import static dev.eoslint.cli.SharedLibraryProject.REPAIRS;
import static dev.eoslint.cli.SharedLibraryProject.SOURCES;
import static dev.eoslint.cli.SharedLibraryProject.addListener;
import static dev.eoslint.cli.SharedLibraryProject.removeKey;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The baseline only shrinks: a mistake that was fixed cannot return under its old entry. */
final class StaleBaselineTest {

  private static final String GATE = "--min-severity=warning";
  private static final String SINCE = "--changed-since=main";
  private static final String FAIL_ON_STALE = "--fail-on-stale-baseline";
  private static final String STARTS = RENTALS + SOURCES + "Starts.java";

  private ScratchProject project;

  @BeforeEach
  void acceptAKeylessCall(@TempDir Path folder) throws Exception {
    project = SharedLibraryProject.create(folder);
    removeKey(project);
    project.run("baseline");
    project.commit();
  }

  @Test
  void entryThatWasStaleInTheMergeBaseAcceptsNothing() throws Exception {
    addListener(project, RENTALS, "Starts", "");
    project.commit();
    addListener(project, RENTALS, "Starts", CHARGE);

    assertThat(project.findings(GATE, SINCE)).containsExactly(KEYLESS);
    assertThat(project.run(GATE, SINCE).out()).contains("already stale");

    project.replace(CLIENT, "/deposits", "/v2/deposits");
    project.run("baseline", "--prune");
    assertThat(project.findings(GATE, SINCE)).containsExactly(KEYLESS);
  }

  @Test
  void entryThatTheChangeAddsAcceptsItsFinding() throws IOException {
    project.replace(RENTALS + PROPERTIES, "${HOSTNAME:${random.uuid}}-", "");
    assertThat(project.findings(GATE, SINCE)).hasSize(1);

    project.run("baseline");
    assertThat(project.findings(GATE, SINCE)).isEmpty();
  }

  @Test
  void damagedBaselineOfTheMergeBaseCanBeRepaired() throws Exception {
    String sound = project.read(BASELINE);
    project.write(BASELINE, sound + "=======\n");
    project.commit();
    project.write(BASELINE, sound);

    assertThat(project.run(GATE, SINCE).exitCode()).isZero();
  }

  /** The gate does not search a listener without a transaction, where the rule may have infos. */
  @Test
  void gateSeesAStaleEntryBesideAPipelineThatItDoesNotSearch() throws IOException {
    project.write(REPAIRS + PROPERTIES, Repositories.COMMITTED);
    project.replace(RENTALS + PROPERTIES, Repositories.COMMITTED, "");
    project.run("baseline");
    addListener(project, RENTALS, "Starts", "");
    project.write(
        RENTALS + PROPERTIES, project.read(RENTALS + PROPERTIES) + Repositories.COMMITTED);

    assertThat(project.run(GATE, "--no-fail-on-stale-baseline").exitCode()).isZero();
    Call.Outcome outcome = project.run(GATE, "--format=json");
    assertThat(outcome.exitCode()).isOne();
    assertThat(outcome.out()).contains("\"staleBaselineEntries\": 2");
    project.run("baseline", "--prune", GATE);
    assertThat(project.run(GATE, FAIL_ON_STALE).exitCode()).isZero();
  }

  @Test
  void everyOutputSaysWhyTheRunFails() throws IOException {
    project.write(".eoslint.yml", "failOnStaleBaseline: true");
    Files.delete(project.root().resolve(STARTS));

    assertThat(project.run(GATE, "--quiet").err()).contains("eoslint baseline --prune");
    assertThat(project.run(GATE, "--format=json").err()).contains("eoslint baseline --prune");
    assertThat(project.run(GATE, "--format=github").out()).contains("::error file=" + BASELINE);
    assertThat(project.run(GATE, "--format=junit").out())
        .contains("<failure type=\"stale-baseline-entry\"");
    assertThat(project.run(GATE, "--format=markdown").out()).contains("Errors (1)");
  }

  @Test
  void renameAsksForAPruneAfterWhichAnEditPasses() throws IOException {
    project.replace(CLIENT, "charge(", "bill(");
    project.replace(STARTS, "charge(", "bill(");

    Call.Outcome renamed = project.run(GATE);
    assertThat(renamed.exitCode()).isZero();
    assertThat(renamed.err()).contains(BASELINE + ":2:1", "renamed", "eoslint baseline --prune");
    assertThat(project.run(GATE, RENTALS).err()).contains("renamed");
    assertThat(project.run(GATE, FAIL_ON_STALE).exitCode()).isOne();

    project.run("baseline", "--prune");
    project.replace(CLIENT, "/deposits", "/v2/deposits");
    Call.Outcome edited = project.run(GATE, FAIL_ON_STALE);
    assertThat(edited.exitCode()).isZero();
    assertThat(edited.err()).contains(BASELINE + ":2:1", "edited");
  }

  @Test
  void findingThatHasBecomeLessSevereAsksForAPrune() throws Exception {
    project.replace(BASELINE, "\"severity\": \"warning\"", "\"severity\": \"error\"");

    assertThat(project.run(GATE, FAIL_ON_STALE).exitCode()).isOne();
    project.run("baseline", "--prune", GATE);
    assertThat(project.read(BASELINE)).doesNotContain("\"error\"");
  }
}
