package dev.eoslint.benchmarks.plant;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class GraderTest {
  private static final String FILE = "relay/src/Relay.java";
  private static final String EFFECT = "external-effect-in-transaction";
  private static final Plant POST = new Plant("shop/relay", Kind.POST_AFTER_BEGIN, FILE, 10, 40);
  private static final Plant FIRST = new Plant("shop/relay", Kind.ISOLATION_REMOVED, FILE, 12, 5);
  private static final Plant SECOND = new Plant("shop/relay", Kind.ISOLATION_REMOVED, FILE, 50, 5);

  @Test
  void aPostNeedsAFittingWarningAtItsOwnText() {
    assertThat(finding(EFFECT, "warning", 41).grade(POST)).isEqualTo(Grade.FAILS);
    assertThat(finding(EFFECT, "warning", 5).grade(POST)).isEqualTo(Grade.SILENT);
    assertThat(finding(EFFECT, "info", 41).grade(POST)).isEqualTo(Grade.SILENT);
    assertThat(finding("transaction-not-completed", "error", 41).grade(POST))
        .isEqualTo(Grade.SILENT);
  }

  @Test
  void aFindingCountsForTheNearestRemovedSetting() {
    Grader grader = finding("pipeline-reads-uncommitted", "warning", 5);

    assertThat(grader.grade(FIRST)).isEqualTo(Grade.FAILS);
    assertThat(grader.grade(SECOND)).isEqualTo(Grade.SILENT);
  }

  @Test
  void onlyAnUncheckedRowNamesAPlant() {
    assertThat(row("not-checked").grade(POST)).isEqualTo(Grade.NAMED);
    assertThat(row("not-checked").grade(FIRST)).isEqualTo(Grade.SILENT);
    assertThat(row("passed").grade(POST)).isEqualTo(Grade.SILENT);
    assertThat(row("passed").nearestRow(POST)).contains("passed at Relay.java:10: A reason.");
  }

  private static Grader finding(String rule, String severity, int column) {
    return grader(
        "findings",
        Map.of(
            "rule",
            rule,
            "severity",
            severity,
            "location",
            Map.of("path", FILE, "startLine", 10, "startColumn", column)));
  }

  private static Grader row(String outcome) {
    return grader(
        "mainChecks",
        Map.of(
            "check",
            "effects",
            "outcome",
            outcome,
            "reason",
            "A reason.",
            "location",
            Map.of("path", FILE, "startLine", 10)));
  }

  private static Grader grader(String list, Map<String, Object> entry) {
    return new Grader(
        new ObjectMapper().valueToTree(Map.of(list, List.of(entry))), List.of(POST, FIRST, SECOND));
  }
}
