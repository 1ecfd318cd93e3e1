package dev.eoslint.cli;

import static dev.eoslint.cli.SharedLibraryProject.CHARGE;
import static dev.eoslint.cli.SharedLibraryProject.KEYLESS;
import static dev.eoslint.cli.SharedLibraryProject.RENTALS;
import static dev.eoslint.cli.SharedLibraryProject.REPAIRS;
import static dev.eoslint.cli.SharedLibraryProject.SOURCES;
import static dev.eoslint.cli.SharedLibraryProject.addListener;
import static dev.eoslint.cli.SharedLibraryProject.removeKey;
import static dev.eoslint.cli.SharedLibraryProject.turnOffTransactions;
import static org.assertj.core.api.Assertions.assertThat;

import dev.eoslint.analyzer.check.Checker;
import dev.eoslint.analyzer.check.Comparison;
import dev.eoslint.analyzer.lint.LintRequest;
import dev.eoslint.analyzer.lint.LintResult;
import dev.eoslint.analyzer.lint.LintSettings;
import dev.eoslint.analyzer.lint.Linter;
import dev.eoslint.analyzer.rule.Severity;
import dev.eoslint.rules.BuiltInRules;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A new transactional listener over an old keyless call is a new mistake. */
final class AddedCallersTest {

  private static final String GATE = "--min-severity=warning";
  private static final String SINCE = "--changed-since=main";
  private static final String STARTS = RENTALS + SOURCES + "Starts.java";

  private ScratchProject project;

  @BeforeEach
  void commitAKeylessCall(@TempDir Path folder) throws Exception {
    project = SharedLibraryProject.create(folder);
    removeKey(project);
    project.commit();
  }

  @Test
  void newListenerFailsAndIsTheOneThatIsShown() throws IOException {
    addListener(project, RENTALS, "Upgrades", CHARGE);

    assertThat(project.findings(GATE, SINCE)).containsExactly(KEYLESS);
    assertThat(project.run(GATE, SINCE, "--layout=terminal").out())
        .contains("Upgrades.on", "Upgrades.java")
        .doesNotContain("Starts.java");
  }

  @Test
  void newCallerFailsOnlyItsOwnApplication() throws IOException {
    addListener(project, REPAIRS, "Damages", CHARGE);

    assertThat(project.findings(GATE, SINCE, REPAIRS)).containsExactly(KEYLESS);
    assertThat(project.findings(GATE, SINCE, RENTALS)).isEmpty();
  }

  /** Maven analyzes all modules of a build, and then asks which of them must fail. */
  @Test
  void oldCallerIsNotBlamedInARunOnTheWholeProject() throws Exception {
    addListener(project, REPAIRS, "Damages", CHARGE);
    LintRequest request =
        new LintRequest(
            project.root(),
            List.of(project.root()),
            LintSettings.defaults().withMinimumSeverity(Severity.WARNING));

    LintResult result =
        new Checker(new Linter(BuiltInRules.ruleSet()), request)
            .run(new Comparison(false, Optional.of("main")));

    assertThat(result.findings()).flatMap(result.owners()::harmedBy).containsExactly(REPAIRS);
  }

  @Test
  void listenerThatNoLongerCallsExcusesNoNewOne() throws IOException {
    addListener(project, RENTALS, "Starts", "");
    addListener(project, RENTALS, "Upgrades", CHARGE);

    assertThat(project.findings(GATE, SINCE)).containsExactly(KEYLESS);
  }

  @Test
  void listenerWithoutTheCallPasses() throws IOException {
    addListener(project, RENTALS, "Upgrades", "");

    assertThat(project.findings(GATE, SINCE)).isEmpty();
  }

  @Test
  void renamedListenerPasses() throws IOException {
    Files.delete(project.root().resolve(STARTS));
    addListener(project, RENTALS, "Departures", CHARGE);

    assertThat(project.findings(GATE, SINCE)).isEmpty();
  }

  @Test
  void renamedListenerIsNotBlamedForANewOne() throws IOException {
    project.replace(STARTS, "void on(", "void begin(");
    addListener(project, RENTALS, "Upgrades", CHARGE);

    assertThat(project.run(GATE, SINCE).out()).contains("Upgrades.on");
  }

  @Test
  void listenerThatMovesToAnotherServicePasses() throws IOException {
    project.move(STARTS, STARTS.replace(RENTALS, REPAIRS));
    turnOffTransactions(project, RENTALS);

    assertThat(project.findings(GATE, SINCE)).isEmpty();
    assertThat(project.findings(GATE, SINCE, REPAIRS)).isEmpty();
  }

  @Test
  void renamedModulePasses() throws Exception {
    project.git("mv", RENTALS, "backend/hires");
    project.replace("backend/pom.xml", "rentals", "hires");

    assertThat(project.findings(GATE, SINCE, "backend/hires")).isEmpty();
  }
}
