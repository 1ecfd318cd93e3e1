package dev.eoslint.benchmarks.compare;

import static dev.eoslint.benchmarks.compare.Reports.at;
import static dev.eoslint.benchmarks.compare.Reports.finding;
import static dev.eoslint.benchmarks.compare.Reports.findings;
import static dev.eoslint.benchmarks.compare.Reports.related;
import static dev.eoslint.benchmarks.compare.Reports.report;
import static org.assertj.core.api.Assertions.assertThat;

import dev.eoslint.benchmarks.ChildProcess.Outcome;
import dev.eoslint.benchmarks.report.Checkout;
import dev.eoslint.benchmarks.report.Launcher;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class DifferencesTest {
  private static final String ALSO = "it also applies here";
  private static final String WARNING = warning(10);

  @TempDir private Path folder;

  private static String warning(int line, String... more) {
    return finding("send", "warning", line, "Lost.", more);
  }

  private Result result(String report) throws Exception {
    Files.writeString(folder.resolve("A.java"), "");
    Launcher launcher =
        (arguments, tree, patience) ->
            new Outcome(0, report, "", Duration.ZERO, Duration.ZERO, OptionalLong.empty());
    Checkout checkout = new Checkout(folder);
    return new Side(launcher, launcher, folder, new RunOptions())
        .run(new Tree("a+b", checkout, false), report, checkout);
  }

  private List<String> changes(String before, String after) throws Exception {
    return Differences.between(result(before), result(after)).stream()
        .map(change -> change.section() + " " + change.text().lines().findFirst().orElseThrow())
        .toList();
  }

  @Test
  void aWarningThatFellToAnInfoIsOneChangeEvenIfRewordedAndMoved() throws Exception {
    assertThat(
            changes(
                findings(WARNING),
                findings(finding("send", "info", 30, "Maybe.", related("sent", 10)))))
        .containsExactly("WEAKER warning -> info  send  A.java:10 -> A.java:30");
  }

  @Test
  void seesThatAnInfoIsNoLongerAStrictWarning() throws Exception {
    assertThat(
            changes(
                findings(finding("send", "info", 1, "Lost.", "'lowered': true")),
                findings(finding("send", "info", 1, "Lost."))))
        .containsExactly("INFOS info (strict: warning) -> info  send  A.java:1");
  }

  @Test
  void rewordingAndMovingLoseNothing() throws Exception {
    assertThat(
            changes(
                findings(WARNING, warning(50)),
                findings(finding("send", "warning", 10, "Gone."), warning(51))))
        .containsExactly(
            "MINOR warning  send  A.java:10", "MOVED warning  send  A.java:50 -> A.java:51");
  }

  @Test
  void aGainElsewhereHidesNoLoss() throws Exception {
    assertThat(changes(findings(WARNING), findings(warning(90))))
        .containsExactly(
            "WEAKER lost warning  send  A.java:10", "STRONGER gained warning  send  A.java:90");
  }

  @Test
  void countsEqualFindingsOnOneLine() throws Exception {
    assertThat(changes(findings(WARNING, WARNING), findings(WARNING)))
        .containsExactly("WEAKER lost warning  send  A.java:10");
  }

  @Test
  void seesTheLossOfEitherFoldedPlace() throws Exception {
    String folded = findings(warning(10, related(ALSO, 20)));

    assertThat(changes(folded, findings(WARNING)))
        .containsExactly("PLACES lost place  send  A.java:20");
    assertThat(changes(folded, findings(warning(20))))
        .containsExactly(
            "WEAKER lost warning  send  A.java:10", "STRONGER gained warning  send  A.java:20");
  }

  @Test
  void aFoldedPlaceOnTheNextLineIsNoMove() throws Exception {
    assertThat(changes(findings(warning(10, related(ALSO, 11))), findings(warning(11))))
        .containsExactly(
            "WEAKER lost warning  send  A.java:10", "STRONGER gained warning  send  A.java:11");
  }

  @Test
  void followsAWarningIntoTheErrorOfAnotherRule() throws Exception {
    String cause = finding("commit", "error", 5, "Early.");
    String folded = findings(finding("commit", "error", 5, "Early.", related("in any words", 10)));

    assertThat(changes(findings(cause, WARNING), folded))
        .containsExactly(
            "PLACES gained place  commit  A.java:10", "WEAKER lost warning  send  A.java:10");
    assertThat(changes(folded, findings(cause)))
        .containsExactly("PLACES lost place  commit  A.java:10");
  }

  @Test
  void comparesFindingsInLibraries() throws Exception {
    assertThat(changes(findings(WARNING.replace("A.java", "a.jar!/B.java")), findings()))
        .containsExactly("WEAKER lost warning  send  a.jar!/B.java:10");
  }

  @Test
  void tellsAnotherEvidenceClass() throws Exception {
    assertThat(changes(findings(WARNING), findings(warning(10, "'evidence': 'buffer'"))))
        .containsExactly("EVIDENCE no class -> buffer  send  A.java:10");
  }

  @Test
  void tellsAGapOfBothReportsOnce() throws Exception {
    String gap = report("", "", "{'kind': 'undecided', 'reason': 'Open.', " + at(3) + "}");

    assertThat(changes(findings(), gap)).containsExactly("GAPS gained gap  undecided  A.java:3");
    assertThat(changes(gap, gap.replace("Open.", "Unclear.")))
        .containsExactly("MINOR gap  undecided  A.java:3");
  }

  @Test
  void followsTheVerdictOfAnEffectThroughARenaming() throws Exception {
    String map =
        report(
            "",
            "{'id': 'A.on', 'verdict': 'none', %s, 'effects': [{'id': 'A.on=>save', 'verdict': 'unknown', %s}]}"
                .formatted(at(1), "'locations': [{'path': 'A.java', 'startLine': 2}]"),
            "");

    assertThat(changes(map, map.replace("A.on", "A.on[t]").replace("unknown", "at-least-once")))
        .containsExactly(
            "MINOR none  pipeline  A.java:1",
            "VERDICTS unknown -> at-least-once  effect  A.java:2");
  }

  @Test
  void anUnreadableReportIsNotAnEmptyOne() throws Exception {
    for (String broken : List.of("", "{\"findings\": [", "{\"schemaVersion\": 1}")) {
      assertThat(changes(findings(WARNING), broken))
          .singleElement()
          .asString()
          .startsWith("NO_REPORT NEW check");
      assertThat(changes(broken, broken)).hasSize(2);
    }
  }

  @Test
  void comparesTheFindingsThoughAMapIsMissing() throws Exception {
    assertThat(changes(findings(WARNING), findings().replace("pipelines", "other")))
        .containsExactly(
            "NO_REPORT NEW map: The report has no readable list of pipelines.",
            "WEAKER lost warning  send  A.java:10");
  }
}
