package dev.eoslint.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.rule.Problem;
import dev.eoslint.analyzer.rule.Severity;
import dev.eoslint.cli.Call.Outcome;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The layouts outside a terminal, and how many infos they show. */
final class LayoutTest {

  private static final String TERMINAL = "--layout=terminal";
  private static final String LOG = "--layout=log";
  private static final String VARIABLE = "EOSLINT_LAYOUT";
  private static final Problem PROBLEM =
      Problem.at(new Site("Relay.java", 2, 3, 2, 9), "The sample is wrong.");

  private SampleFolder shop;

  @BeforeEach
  void createProject(@TempDir Path parent) throws IOException {
    shop = SampleFolder.create(parent);
  }

  @ParameterizedTest
  @ValueSource(strings = {"check", "fix"})
  void optionAndVariableGiveAPipeShortLinesWithTheSource(String command) {
    String why = "Records are lost. ".repeat(20).strip();
    String log = reporting(PROBLEM.withWhy(why)).run(command, TERMINAL).out();

    assertThat(log)
        .startsWith("Relay.java:2:3: warning [sample-rule]\n")
        .contains("2 |   String a;")
        .containsIgnoringWhitespaces(why)
        .doesNotContain("\u001B");
    assertThat(log.lines()).allMatch(line -> line.length() <= 100);
    assertThat(reporting(PROBLEM.withWhy(why)).with(VARIABLE, "terminal").run(command).out())
        .isEqualTo(log);
    assertThat(
            reporting(PROBLEM.withWhy(why))
                .with("COLUMNS", "60")
                .run(command, TERMINAL)
                .out()
                .lines())
        .allMatch(line -> line.length() <= 60);
  }

  @Test
  void lastOptionWinsOverEarlierOnesTheVariableAndTheTerminal() {
    Call call = reporting(PROBLEM).atTerminal().with("COLUMNS", "50").with(VARIABLE, "terminal");

    assertThat(call.run(TERMINAL, "--layout=line").out()).isEqualTo(SampleFolder.LINE);
  }

  @Test
  void textFileKeepsOneLinePerFinding() {
    reporting(PROBLEM).run(TERMINAL, "--format=text=findings.txt");

    assertThat(shop.file("findings.txt")).content().isEqualTo(SampleFolder.LINE);
  }

  @Test
  void unknownLayoutIsRefusedWithItsSource() {
    Outcome variable = reporting(PROBLEM).with(VARIABLE, "wide").run();

    assertThat(variable.exitCode()).isEqualTo(2);
    assertThat(variable.err())
        .contains("'wide' is not a value of EOSLINT_LAYOUT.", "auto, terminal, log, line");
    assertThat(reporting(PROBLEM).run("--layout=lines").err())
        .contains("of --layout. Did you mean 'line'?");
  }

  @Test
  void lineBreakStartsNoCommandOfTheCiServer() {
    String log =
        reporting(PROBLEM.withWhy("Lost " + "::error::x ".repeat(30).strip())).run(TERMINAL).out();

    assertThat(log).contains("Lost ::error::x").doesNotContainPattern("(?m)^\\s*::");
  }

  @Test
  void terminalLayoutShowsThreeInfosOfARuleAndCountsTheRest() throws IOException {
    Outcome outcome = fivePlaces("info").run(TERMINAL);

    assertThat(outcome.out())
        .contains("Place 1 ", "Place 2 ", "Place 3 ")
        .doesNotContain("Place 4 ", "Place 5 ")
        .endsWith(
            "Not shown: 2 more infos (sample-rule: 2). To list all, run with --show-infos.\n\n");
    assertThat(outcome.err()).contains("5 infos");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"--show-infos", "--fail-on=info", "--layout=auto", "--verbose", "--format=json"})
  void allInfosAreListedOnRequestWhereTheyFailTheRunAndForMachines(String option)
      throws IOException {
    assertThat(fivePlaces("info").run(TERMINAL, option).out())
        .contains("Place 1 ", "Place 4 ", "Place 5 ")
        .doesNotContain("Not shown");
  }

  @ParameterizedTest
  @ValueSource(strings = {"warning", "error"})
  void warningsAndErrorsAreNeverLeftOut(String severity) throws IOException {
    assertThat(fivePlaces(severity).run(TERMINAL, "--fail-on=never").out())
        .contains("Place 1 ", "Place 4 ", "Place 5 ")
        .doesNotContain("Not shown");
  }

  @ParameterizedTest
  @CsvSource({"info, warning, 5 infos", "warning, error, 5 warnings", "error, never, 5 errors"})
  void logOfAPassingRunOnlyCountsInLinesThatStayWhole(String severity, String failOn, String count)
      throws IOException {
    Outcome outcome = fivePlaces(severity).with("COLUMNS", "50").run(LOG, "--fail-on=" + failOn);

    assertThat(outcome.out()).isEmpty();
    assertThat(outcome.err().lines())
        .satisfiesExactly(
            line -> assertThat(line).startsWith("Main checks: "),
            line -> assertThat(line).startsWith(count).endsWith("run with --show-infos."));
  }

  @ParameterizedTest
  @ValueSource(strings = {"--show-infos", "--verbose", "--fail-on=info"})
  void logListsInfosOnRequestAndWhereTheyFail(String option) throws IOException {
    assertThat(fivePlaces("info").run(LOG, option).out()).contains("Place 1 ", "Place 5 ");
  }

  @Test
  void logOfAFailingRunHasNoInfosAndOneWayToAccept() {
    Problem info =
        Problem.at(new Site("Relay.java", 2, 10, 2, 11), "It is odd.").withSeverity(Severity.INFO);
    Outcome outcome =
        Call.in(shop.path()).with(new SampleRule(() -> List.of(PROBLEM, info))).run(LOG);

    assertThat(outcome.exitCode()).isEqualTo(1);
    assertThat(outcome.out()).contains("2 |   String a;").doesNotContain("It is odd.");
    assertThat(outcome.err())
        .contains("1 warning, 1 info.", "// eoslint:ignore[sample-rule]")
        .containsOnlyOnce("To accept");
  }

  private Call fivePlaces(String severity) throws IOException {
    shop.write(".eoslint.yml", "rules:\n  sample-rule: " + severity + "\n");
    shop.write(
        "Relay.java", "class Relay { KafkaTemplate k;\n" + "  static {}\n".repeat(5) + "}\n");
    List<Problem> problems =
        IntStream.rangeClosed(1, 5)
            .mapToObj(place ->
                Problem.at(
                    new Site("Relay.java", place + 1, 3, place + 1, 9),
                    "Place " + place + " is wrong."))
            .toList();
    return Call.in(shop.path()).with(new SampleRule(() -> problems));
  }

  private Call reporting(Problem problem) {
    return Call.in(shop.path()).with(new SampleRule(() -> List.of(problem)));
  }
}
