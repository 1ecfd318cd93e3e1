package dev.eoslint.benchmarks.rounds;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/** The whole program, with a script in the place of eoslint. */
@DisabledOnOs(OS.WINDOWS)
final class ServicesCommandTest {

  private static final String CHECK =
      """
      {"schemaVersion": 1, "findings": [
        {"rule": "unchecked-send", "severity": "warning", "location": {"path": "A.java", "startLine": 25}},
        {"rule": "unchecked-send", "severity": "warning", "location": {"path": "A.java", "startLine": 100}},
        {"rule": "unchecked-send", "severity": "info", "location": {"path": "A.java", "startLine": 200}},
        {"rule": "dual-write", "severity": "error", "location": {"path": "A.java", "startLine": 400},
         "related": [{"location": {"path": "A.java", "startLine": 300}}]}]}
      """;

  private static final String MAP =
      """
      {"pipelines": [
        {"id": "A.relay", "kind": "listener", "verdict": "exactly-once"},
        {"id": "A.store", "kind": "listener", "verdict": "at-least-once"},
        {"id": "A.poll", "kind": "poll-loop", "verdict": "unknown"},
        {"id": "A.send", "kind": "producer", "verdict": "unknown"}]}
      """;

  @TempDir private Path folder;

  private final StringWriter output = new StringWriter();
  private final StringWriter errors = new StringWriter();

  @BeforeEach
  void prepare() throws IOException {
    write("trees/acme+relay/A.java", "class A {}");
    write("check.json", CHECK);
    write("map.json", MAP);
    write("eoslint", "#!/bin/sh\ncd ../..; echo \"$*\" >> calls; cat \"$1.json\"\n");
    assertThat(folder.resolve("eoslint").toFile().setExecutable(true)).isTrue();
    write("rounds/1/services.tsv", "repo\tcommit\nacme/relay\tc0ffee\n");
    write(
        "rounds/1/labels.tsv",
        """
        repo\tfile\tline\tlabel\tkind\tconfidence
        acme/relay\tA.java\t10\tproblem\tunchecked-send\thigh
        acme/relay\tA.java\t100\tproblem\tswallowed-failure\thigh
        acme/relay\tA.java\t200\tproblem\tunchecked-send\thigh
        acme/relay\tA.java\t300\tproblem\tdual-write\tmedium
        acme/relay\tA.java\t500\tclean\tdual-write\thigh
        """);
    write(
        "rounds/1/retractions.tsv",
        "repo\tfile\tline\tkind\nacme/relay\tA.java\t100\tswallowed-failure\n");
    write(
        "rounds/1/findings.tsv",
        """
        repo\tfile\tline\trule\tjudgment
        acme/relay\tA.java\t25\tunchecked-send\tworth fixing
        acme/relay\tA.java\t400\tdual-write\tfalse
        """);
    write(
        "rounds/1/verdicts.tsv",
        """
        repo\tpipeline\tverdict\tjudgment
        acme/relay\tA.relay\texactly-once\ttoo strong
        acme/relay\tA.store\tat-least-once\tholds
        """);
  }

  private void write(String file, String text) throws IOException {
    Files.createDirectories(folder.resolve(file).getParent());
    Files.writeString(folder.resolve(file), text);
  }

  private int run() {
    return new CommandLine(new ServicesCommand(new PrintWriter(output), new PrintWriter(errors)))
        .execute(
            folder.resolve("trees").toString(),
            "--eoslint=" + folder.resolve("eoslint"),
            "--rounds=" + folder.resolve("rounds"));
  }

  @Test
  void listsWhatIsWrongAndCountsTheFigures() {
    assertThat(run()).isZero();
    assertThat(output.toString())
        .isEqualTo(
            """
            missed high\tacme/relay\tA.java:200\tunchecked-send
            not judged\tacme/relay\tA.java:100\tunchecked-send
            false\tacme/relay\tA.java:400\tdual-write
            too strong\tacme/relay\tA.relay\texactly-once

            Round                                   1  pooled
            High-confidence problems found        1/3     1/3
              without retracted labels            1/2     1/2
            Medium-confidence problems found      1/1     1/1
            Warnings worth fixing                 1/2     1/2
            Warnings that are false               0/2     0/2
            Errors that are false                 1/1     1/1
            Strong verdicts that are too strong   1/2     1/2
            Consuming pipelines that are unknown  1/3     1/3
            Findings and verdicts not judged      1/5     1/5
            """);
  }

  @Test
  void gradesALoweredFindingAsAStrictWarningThatTheDefaultsLose() throws IOException {
    write(
        "check.json",
        CHECK.replaceFirst(
            "\"warning\"", "\"info\", \"evidence\": \"unconfirmed\", \"lowered\": true"));

    assertThat(run()).isZero();

    assertThat(output.toString())
        .containsPattern("Warnings worth fixing +1/2")
        .containsPattern("unconfirmed +1 +1 +1 +100% +100% +too few")
        .contains("Of 1 default errors and warnings, 0 are true and 0 worth fixing.")
        .contains("The defaults keep 0 of the 1 that are worth fixing.");
  }

  @Test
  void passesTheClassPathThatLiesBesideATree() throws IOException {
    write("trees/acme+relay.classpath", "events.jar");

    assertThat(run()).isZero();
    String option = "--classpath=@" + folder.resolve("trees/acme+relay.classpath");
    assertThat(Files.readAllLines(folder.resolve("calls")))
        .containsExactly(
            "check --format=json " + option + " --fail-on=info .",
            "map --format=json " + option + " .");
  }

  @Test
  void namesTheCommitOfAMissingTreeAndGradesTheRest() throws IOException {
    write("rounds/2/services.tsv", "repo\tcommit\nother/ledger\tdecade\n");

    assertThat(run()).isEqualTo(1);
    assertThat(errors.toString()).contains("other/ledger is left out. Check out decade as ");
    assertThat(output.toString()).contains("1/3");
  }

  @Test
  void namesTheLineOfAMalformedJudgment() throws IOException {
    write(
        "rounds/1/verdicts.tsv",
        "repo\tpipeline\tverdict\tjudgment\nacme/relay\tA.relay\tnone\tfine\n");

    assertThat(run()).isEqualTo(2);
    assertThat(errors.toString())
        .contains("verdicts.tsv:2: 'fine' is not one of [holds, too strong].");
  }
}
