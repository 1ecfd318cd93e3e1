package dev.eoslint.cli;

import static dev.eoslint.cli.ScratchProject.BASELINE;
import static dev.eoslint.cli.SharedLibraryProject.CHARGE;
import static dev.eoslint.cli.SharedLibraryProject.KEYLESS;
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
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A baseline entry accepts a call only for the pipelines that made it. */
final class BaselinedCallersTest {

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
  void newListenerFailsUntilItIsAccepted() throws IOException {
    addListener(project, RENTALS, "Upgrades", CHARGE);
    project.run("baseline", "--prune");

    assertThat(project.findings(GATE)).containsExactly(KEYLESS);
    assertThat(project.findings(GATE, SINCE)).containsExactly(KEYLESS);
    assertThat(project.run(GATE).out()).contains("Upgrades.on").doesNotContain("Starts");

    project.run("baseline");
    assertThat(project.run(GATE, SINCE, FAIL_ON_STALE).exitCode()).isZero();
  }

  @Test
  void entryOfAnEarlierReleaseAcceptsEveryListenerUntilItIsPruned() throws Exception {
    project.replace(BASELINE, ", \"callers\": [\"%s#Starts.on\"]".formatted(STARTS), "");
    project.commit();
    addListener(project, RENTALS, "Upgrades", CHARGE);

    assertThat(project.findings(GATE)).isEmpty();
    assertThat(project.run(GATE, SINCE, FAIL_ON_STALE).exitCode()).isZero();

    project.run("baseline", "--prune");
    assertThat(project.read(BASELINE)).contains("#Starts.on", "#Upgrades.on");
  }

  @Test
  void newCallerFailsOnlyItsOwnApplication() throws IOException {
    addListener(project, REPAIRS, "Damages", CHARGE);
    project.run("baseline", RENTALS);

    assertThat(project.findings(GATE, REPAIRS)).containsExactly(KEYLESS);
    assertThat(project.findings(GATE, RENTALS)).isEmpty();
  }

  @Test
  void runOnOneApplicationKeepsTheCallersOfAnother() throws IOException {
    addListener(project, REPAIRS, "Damages", CHARGE);
    project.run("baseline", REPAIRS);
    project.run("baseline", "--prune", RENTALS);

    assertThat(project.run(GATE, FAIL_ON_STALE, RENTALS).exitCode()).isZero();
    assertThat(project.run(GATE, FAIL_ON_STALE).exitCode()).isZero();
  }

  @Test
  void listenerOfALibraryIsOneCallerForAllApplications() throws IOException {
    addListener(project, SharedLibraryProject.LIBRARY, "Fines", CHARGE);
    project.run("baseline");

    assertThat(project.read(BASELINE)).containsOnlyOnce("#Fines.on");
  }

  @Test
  void newListenerOnACallIntoUnreadCodeFails() throws IOException {
    project.replace(
        SharedLibraryProject.CLIENT,
        "public void",
        "@org.springframework.beans.factory.annotation.Autowired com.bank.PaymentClient bank; public void");
    project.replace(SharedLibraryProject.CLIENT, "http.post()", "bank.charge(ride); //");
    project.run("baseline");
    assertThat(project.findings(GATE)).isEmpty();

    addListener(project, RENTALS, "Upgrades", CHARGE);
    assertThat(project.findings(GATE)).containsExactly(KEYLESS);
  }

  @Test
  void newListenerInTheSameClassFailsButARenamedOverloadPasses() throws IOException {
    project.replace(
        STARTS,
        "void on(",
        "void on(String id) {} @KafkaListener(topics = \"tows\", groupId = \"tows\") void tow(");
    assertThat(project.findings(GATE)).containsExactly(KEYLESS);

    project.replace(STARTS, "void tow(", "void on(");
    project.run("baseline");
    project.replace(STARTS, "void on(Deposits", "void tow(Deposits");
    assertThat(project.findings(GATE)).isEmpty();
  }

  @Test
  void pruneJoinsTheCallersOfBothSidesOfAMerge() throws IOException {
    addListener(project, RENTALS, "Upgrades", CHARGE);
    String line =
        project
            .read(BASELINE)
            .lines()
            .filter(it -> it.contains("callers"))
            .findFirst()
            .orElseThrow();
    project.replace(BASELINE, line, line + "\n" + line.replace("Starts", "Upgrades"));

    project.run("baseline", "--prune");
    assertThat(project.read(BASELINE)).containsOnlyOnce("callers");
    assertThat(project.run(GATE, FAIL_ON_STALE).exitCode()).isZero();
  }

  @Test
  void pruneOfOneApplicationKeepsARenamedCallerOfAnother() throws IOException {
    addListener(project, REPAIRS, "Damages", CHARGE);
    project.run("baseline");
    Files.delete(project.root().resolve(STARTS));
    addListener(project, RENTALS, "Departures", CHARGE);

    project.run("baseline", "--prune", REPAIRS);
    assertThat(project.findings(GATE)).isEmpty();
  }

  @Test
  void listenerThatNoLongerCallsExcusesNoNewOne() throws IOException {
    addListener(project, RENTALS, "Starts", "");
    addListener(project, RENTALS, "Upgrades", CHARGE);

    assertThat(project.findings(GATE)).containsExactly(KEYLESS);
  }

  @Test
  void renamedListenerPassesAndAsksForAPrune() throws IOException {
    Files.delete(project.root().resolve(STARTS));
    addListener(project, RENTALS, "Departures", CHARGE);

    assertThat(project.findings(GATE)).isEmpty();
    assertThat(project.run(GATE, FAIL_ON_STALE).exitCode()).isOne();
    project.run("baseline", "--prune");
    assertThat(project.run(GATE, FAIL_ON_STALE).exitCode()).isZero();
  }

  @Test
  void callerThatMainHasFixedCannotReturn() throws Exception {
    addListener(project, RENTALS, "Upgrades", CHARGE);
    project.run("baseline");
    addListener(project, RENTALS, "Upgrades", "");
    project.commit();
    addListener(project, RENTALS, "Upgrades", CHARGE);

    assertThat(project.findings(GATE, SINCE)).containsExactly(KEYLESS);
  }

  @ParameterizedTest
  @ValueSource(strings = {"3", "[\"A.java\"]", "[null]", "[[]]", "{}"})
  void damagedCallersAreAnError(String callers) throws IOException {
    project.replace(BASELINE, "[\"%s#Starts.on\"]".formatted(STARTS), callers);

    Call.Outcome outcome = project.run();
    assertThat(outcome.exitCode()).isEqualTo(2);
    assertThat(outcome.err()).contains(BASELINE + ":2", "callers");
  }
}
