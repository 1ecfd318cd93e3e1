package dev.eoslint.maven;

import static dev.eoslint.maven.Results.finding;
import static dev.eoslint.maven.Results.incomplete;
import static dev.eoslint.maven.Results.note;
import static dev.eoslint.maven.Results.result;
import static org.assertj.core.api.Assertions.assertThat;

import dev.eoslint.analyzer.lint.FailingLevel;
import dev.eoslint.analyzer.lint.LintResult;
import dev.eoslint.analyzer.lint.TestResults;
import dev.eoslint.analyzer.model.Counterexample;
import dev.eoslint.analyzer.model.Counterexample.Kind;
import dev.eoslint.analyzer.model.Counterexample.Step;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.rule.Confidence;
import dev.eoslint.analyzer.rule.Finding;
import dev.eoslint.analyzer.rule.FixDetails;
import dev.eoslint.analyzer.rule.RelatedSite;
import dev.eoslint.analyzer.rule.Severity;
import dev.eoslint.analyzer.source.Notice;
import dev.eoslint.reports.cache.Transcript;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class ModuleLogTest {

  @TempDir private Path root;

  private final Transcript transcript = new Transcript();

  @ParameterizedTest
  @CsvSource({"WARNING, '[ERROR] ', 'warning: '", "ERROR, '[WARNING] ', ''"})
  void warningIsLoggedAsAnErrorIfItFailsTheBuild(FailingLevel failOn, String level, String label) {
    List<Finding> findings =
        List.of(
            finding("A.java", Severity.ERROR),
            finding("B.java", Severity.WARNING),
            finding("C.java", Severity.INFO));

    new ModuleLog(transcript, ModuleLog.PREFIX)
        .write(result(root, findings, List.of()).withGate(gate -> gate.withFailOn(failOn)));

    assertThat(logged())
        .containsExactly(
            "[ERROR] " + root.resolve("A.java") + ":[1,1] a-rule: Something is wrong here.",
            level + root.resolve("B.java") + ":[1,1] " + label + "a-rule: Something is wrong here.",
            "[INFO] " + root.resolve("C.java") + ":[1,1] a-rule: Something is wrong here.");
  }

  @Test
  void settingThatFailsTheBuildIsLoggedAtItsClient() {
    Finding setting =
        new Finding(
            "a-rule",
            Severity.WARNING,
            Confidence.HIGH,
            "It is true.",
            Site.startOf("application.yml"),
            List.of(new RelatedSite(new Site("A.java", 7, 3, 7, 9), "the consumer")),
            List.of());
    RecordingLog log = new RecordingLog();

    new ModuleLog(transcript, ModuleLog.PREFIX).write(result(root, List.of(setting), List.of()));
    ModuleLog.print(transcript, log);

    assertThat(textOf(log))
        .startsWith(
            "[ERROR] "
                + root.resolve("A.java")
                + ":[7,3] warning: a-rule: application.yml: It is true.",
            "          in: " + root.resolve("application.yml") + ":[1,1]");
    assertThat(IntelliJBuildTree.of(log))
        .containsExactly(new IntelliJBuildTree.ErrorNode(root.resolve("A.java").toString()));
  }

  @Test
  void loweredFindingsComeBeforeOtherInfosAndTheSummaryNamesTheProperty() {
    LintResult result =
        result(
            root, List.of(finding("A.java", Severity.INFO), Results.lowered("B.java")), List.of());

    new ModuleLog(transcript, ModuleLog.PREFIX).write(result);
    close(result, Optional.empty());

    assertThat(String.join("\n", logged()))
        .containsSubsequence(
            "[INFO] " + root.resolve("B.java"), "A.java", "-Deoslint.strict", "fail on 1 more");
  }

  @Test
  void passingModuleLogsNothingAndTheSummaryCountsWhatADetailedLogLists() {
    LintResult result =
        Results.withGapIn(
                "C.java",
                result(
                    root,
                    List.of(withRemedy("A.java"), finding("B.java", Severity.INFO)),
                    List.of(Notice.prominent(Site.startOf("D.java"), "It is ignored."))))
            .withGate(gate -> gate.withFailOn(FailingLevel.ERROR));

    new ModuleLog(transcript, ModuleLog.PREFIX).write(result);
    assertThat(log(/* detailed= */ false).lines()).isEmpty();
    close(result, Optional.of(root));

    assertThat(log(/* detailed= */ false).lines())
        .containsExactly(
            "[INFO] 1 warning, 1 info. Not checked: 1 place. There is 1 note. For details, run with -Deoslint.showInfos.");
    assertThat(String.join("\n", logged()))
        .contains("fix: Check first.", "B.java:[1,1]", "C.java:[1,1]", "It is ignored.", "Analyzed")
        .doesNotContain("showInfos");
  }

  @Test
  void detailedLogHasEveryInfo() {
    List<Finding> findings =
        Stream.of("A", "B", "C", "D", "E")
            .map(name -> finding(name + ".java", Severity.INFO))
            .toList();
    new ModuleLog(transcript, ModuleLog.PREFIX).write(result(root, findings, List.of()));

    assertThat(logged()).hasSize(5).allMatch(line -> line.contains(".java:[1,1] a-rule"));
  }

  @Test
  void failingModuleLogsOnlyWhatFailsAndTheNotesThatMayExplainIt() {
    new ModuleLog(transcript, ModuleLog.PREFIX)
        .write(
            result(
                root,
                List.of(finding("A.java", Severity.WARNING), finding("A.java", Severity.INFO)),
                List.of(Notice.prominent(Site.startOf("D.java"), "It is ignored."))));

    assertThat(textOf(log(/* detailed= */ false)))
        .containsExactly(
            "[ERROR] "
                + root.resolve("A.java")
                + ":[1,1] warning: a-rule: Something is wrong here.",
            "[WARNING] " + root.resolve("D.java") + ":[1,1] It is ignored.");
  }

  @Test
  void quietBuildNamesASettingsFileThatCannotBeRead() {
    RecordingLog log = RecordingLog.quiet();

    new ModuleLog(transcript, ModuleLog.PREFIX)
        .write(result(root, List.of(), List.of(incomplete("a.yml"))));
    ModuleLog.print(transcript, log);

    assertThat(log.lines())
        .containsExactly("[ERROR] " + root.resolve("a.yml") + ":[1,1] It cannot be parsed.");
  }

  @Test
  void logsAGapInsteadOfItsNotice() {
    new ModuleLog(transcript, ModuleLog.PREFIX)
        .write(Results.withGapIn("A.java", result(root, List.of(), List.of(incomplete("A.java")))));

    assertThat(logged())
        .filteredOn(line -> !line.startsWith("[DEBUG]"))
        .containsExactly(
            "[ERROR] "
                + root.resolve("A.java")
                + ":[1,1] not checked (unreadable-file): It cannot be parsed. Fix: Correct it.");
  }

  @Test
  void advisoryGapsAreNoWarningsAndTheMainOnesCloseTheRun() {
    LintResult result = Results.withAdvisoryGapIn("A.java", result(root, List.of(), List.of()));

    new ModuleLog(transcript, ModuleLog.PREFIX).write(result);
    close(result, Optional.empty());

    String place = root.resolve("A.java") + ":[1,1]";
    assertThat(logged())
        .startsWith(
            "[DEBUG] " + place + " not checked (unseen-code): It is not seen. Fix: Include it.",
            "[INFO] " + place + " not checked (unseen-code): It is not seen. Fix: Include it.");
  }

  @Test
  void prominentNoteIsAWarning() {
    Notice note = Notice.prominent(note("B.java").site(), "It is ignored.");
    new ModuleLog(transcript, ModuleLog.PREFIX).write(result(root, List.of(), List.of(note)));

    assertThat(logged())
        .containsExactly("[WARNING] " + root.resolve("B.java") + ":[1,1] It is ignored.");
  }

  @Test
  void warnsOnlyOfWhatIsMissing() {
    new ModuleLog(transcript, ModuleLog.PREFIX)
        .write(result(root, List.of(), List.of(incomplete("A.java"), note("B.java"))));

    assertThat(logged())
        .containsExactly(
            "[ERROR] " + root.resolve("A.java") + ":[1,1] It cannot be parsed.",
            "[DEBUG] " + root.resolve("B.java") + ":[1,1] It is not UTF-8.");
  }

  @Test
  void wayToTheFindingHasItsFullPathsOnlyForDebugging() {
    Finding finding =
        new Finding(
            "a-rule",
            Severity.ERROR,
            Confidence.HIGH,
            "Something is wrong here.",
            Site.startOf("A.java"),
            List.of(new RelatedSite(Site.startOf("C.java"), "the transaction begins")),
            List.of(new RelatedSite(Site.startOf("B.java"), "calls 'pay'")));

    new ModuleLog(transcript, ModuleLog.PREFIX).write(result(root, List.of(finding), List.of()));

    assertThat(logged().subList(1, 4))
        .containsExactly(
            "          see: the transaction begins (C.java:1)",
            "[DEBUG]   " + root.resolve("B.java") + ":[1,1] calls 'pay'",
            "[DEBUG]   " + root.resolve("C.java") + ":[1,1] the transaction begins");
  }

  @Test
  void stepsFollowTheirFinding() {
    Finding finding =
        TestResults.finding(
            "a-rule",
            Severity.WARNING,
            Confidence.HIGH,
            "Something is wrong here.",
            Site.startOf("A.java"),
            List.of(),
            List.of(),
            "",
            "",
            new Counterexample(
                List.of(
                    new Step(Kind.FAULT, Site.startOf("pay/B.java"), "the POST fails"),
                    new Step(Kind.HARM, Site.startOf("A.java"), "the charge never happens"))));

    new ModuleLog(transcript, ModuleLog.PREFIX).write(result(root, List.of(finding), List.of()));

    assertThat(logged().subList(1, 3))
        .containsExactly(
            "          how: 1. the POST fails (B.java:1)",
            "               2. the charge never happens (line 1)");
  }

  @Test
  void cleanRunClosesWithTwoLines() {
    close(result(root, List.of(), List.of()), Optional.of(root));

    assertThat(logged())
        .containsExactly(
            "[INFO] Analyzed 3 files in 1.5 s. Recognized no Kafka clients.",
            "[INFO] No findings.");
  }

  @Test
  void runWithFindingsTellsWhereTheReportIs() {
    close(
        result(root, List.of(finding("A.java", Severity.ERROR)), List.of()),
        Optional.of(root.resolve("eoslint.sarif")));

    assertThat(logged())
        .containsExactly(
            "[INFO] Analyzed 3 files in 1.5 s.",
            "[INFO] 1 error. To learn more:" + " mvn eoslint:explain -Deoslint.rule=a-rule",
            "[INFO] Report: " + root.resolve("eoslint.sarif"));
  }

  @Test
  void advisesTheFullCoordinatesWhereThePrefixIsUnknown() {
    new ModuleLog(transcript, "dev.eoslint:eoslint-maven-plugin:1.0")
        .close(
            result(root, List.of(finding("A.java", Severity.ERROR)), List.of()),
            Duration.ZERO,
            Optional.empty());

    assertThat(logged())
        .hasSize(2)
        .last()
        .asString()
        .endsWith("mvn dev.eoslint:eoslint-maven-plugin:1.0:explain -Deoslint.rule=a-rule");
  }

  @Test
  void reportThatWasNotWrittenIsNotNamed() {
    close(result(root, List.of(finding("A.java", Severity.ERROR)), List.of()), Optional.empty());

    assertThat(logged()).hasSize(2);
  }

  @Test
  void codeHasNoLevelInFrontAndALaterModuleRefersToIt() {
    LoggedEntries logged =
        new LoggedEntries(new HashSet<>(), new HashMap<>(), /* detailed= */ true);
    RecordingLog log = new RecordingLog();
    for (String file : List.of("A.java", "B.java")) {
      Transcript module = new Transcript();
      new ModuleLog(module, ModuleLog.PREFIX)
          .write(
              result(root, List.of(withRemedy(file)), List.of())
                  .withGate(gate -> gate.withFailOn(FailingLevel.ERROR)));
      ModuleLog.print(logged.takeNew(module), log);
    }

    assertThat(textOf(log))
        .containsExactly(
            "[WARNING] " + root.resolve("A.java") + ":[1,1] a-rule: It repeats.",
            "[WARNING]   why: It is retried.",
            "[WARNING]   fix: Check first.",
            "              check();",
            "              write();",
            "[WARNING] " + root.resolve("B.java") + ":[1,1] a-rule: It repeats.",
            "[WARNING]   fix: Check first.",
            "[WARNING]        The code is shown above, for A.java:1.");
    assertThat(IntelliJBuildTree.of(log)).hasSize(2);
  }

  @Test
  void causeHeadsItsPlacesAndTheDebugLogHasEach() {
    List<Finding> findings =
        Stream.of("A", "B", "C", "D", "E").map(name -> withRemedy(name + ".java")).toList();

    new ModuleLog(transcript, ModuleLog.PREFIX).write(result(root, findings, List.of()));

    assertThat(logged())
        .startsWith(
            "[ERROR] " + root.resolve("L.java") + ":[1,1] warning: a-rule: It has no check.",
            "          at: A.java:1, B.java:1, C.java:1, D.java:1 and 1 more (-X lists all)")
        .contains("[DEBUG] " + root.resolve("E.java") + ":[1,1] a-rule: It repeats.");
  }

  @Test
  void skippedModuleTellsOnlyWhatToDo() {
    new ModuleLog(transcript, ModuleLog.PREFIX)
        .write(
            result(root, List.of(withRemedy("A.java")), List.of()),
            /* withReasons= */ false,
            /* buildFails= */ true);

    assertThat(String.join("\n", logged()))
        .contains("It repeats.", "fix: Check first.", "write();")
        .doesNotContain("It is retried.");
  }

  private static Finding withRemedy(String file) {
    return new Finding(
        "a-rule",
        Severity.WARNING,
        Confidence.HIGH,
        "It repeats.",
        Site.startOf(file),
        List.of(),
        List.of(),
        "It is retried.",
        "Check first.",
        Counterexample.NONE,
        List.of(),
        Optional.empty(),
        false,
        List.of(),
        new FixDetails(
            Optional.of(FixDetails.Snippet.java("check();\nwrite();")),
            Optional.of(new FixDetails.Cause(Site.startOf("L.java"), "It has no check."))));
  }

  private void close(LintResult result, Optional<Path> report) {
    new ModuleLog(transcript, ModuleLog.PREFIX).close(result, Duration.ofMillis(1500), report);
  }

  private List<String> logged() {
    return textOf(log(/* detailed= */ true));
  }

  private RecordingLog log(boolean detailed) {
    RecordingLog log = new RecordingLog();
    ModuleLog.print(
        new LoggedEntries(new HashSet<>(), new HashMap<>(), detailed).takeNew(transcript), log);
    return log;
  }

  /** Leaves out the empty lines between problems, which {@link ProblemLogTest} covers. */
  private static List<String> textOf(RecordingLog log) {
    return log.lines().stream()
        .flatMap(String::lines)
        .filter(line -> !line.equals("[INFO] "))
        .toList();
  }
}
