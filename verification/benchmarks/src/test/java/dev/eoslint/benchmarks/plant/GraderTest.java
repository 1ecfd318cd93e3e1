package dev.eoslint.benchmarks.plant;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class GraderTest {
  private static final String FILE = "relay/src/Relay.java";
  private static final String EFFECT = "external-effect-in-transaction";
  private static final Plant POST = new Plant("shop/relay", Kind.POST_AFTER_BEGIN, FILE, 10, 40);
  private static final Plant FIRST = new Plant("shop/relay", Kind.ISOLATION_REMOVED, FILE, 12, 5);
  private static final Plant SECOND = new Plant("shop/relay", Kind.ISOLATION_REMOVED, FILE, 50, 5);

  @TempDir Path copy;

  @Test
  void aPostNeedsAFittingWarningAtItsOwnText() throws IOException {
    assertThat(finding(EFFECT, "warning", 41).grade(POST)).isEqualTo(Grade.FAILS);
    assertThat(finding(EFFECT, "warning", 5).grade(POST)).isEqualTo(Grade.SILENT);
    assertThat(finding(EFFECT, "info", 41).grade(POST)).isEqualTo(Grade.SILENT);
    assertThat(finding("transaction-not-completed", "error", 41).grade(POST))
        .isEqualTo(Grade.SILENT);
  }

  @Test
  void aFindingCountsForTheNearestRemovedSetting() throws IOException {
    Grader grader = finding("pipeline-reads-uncommitted", "warning", 5);

    assertThat(grader.grade(FIRST)).isEqualTo(Grade.FAILS);
    assertThat(grader.grade(SECOND)).isEqualTo(Grade.SILENT);
  }

  @Test
  void anUncheckedRowNamesAPlant() throws IOException {
    assertThat(row("not-checked").grade(POST)).isEqualTo(Grade.NAMED);
    assertThat(row("not-checked").grade(FIRST)).isEqualTo(Grade.SILENT);
    assertThat(row("passed").grade(POST)).isEqualTo(Grade.SILENT);
    assertThat(row("passed").nearestRow(POST)).contains("passed at Relay.java:10: A reason.");
  }

  @Test
  void aRowThatIsSetAsideNamesAPlant() throws IOException {
    assertThat(row("not-applicable", true, FILE, 10).grade(POST)).isEqualTo(Grade.NAMED);
    assertThat(row("not-applicable", true, FILE, 9).grade(POST)).isEqualTo(Grade.SILENT);
    assertThat(row("not-applicable").grade(POST)).isEqualTo(Grade.SILENT);
  }

  @Test
  void aRowAtItsOwnAnnotationNamesAPostInAListener() throws IOException {
    String file = "Orders.java";
    Files.writeString(
        copy.resolve(file),
        """
        class Orders {
          @KafkaListener(topics = "placed") void placed(String order) {}
          @KafkaListener(topics = "paid")
          @Transactional
          void paid(String order) {}
        }
        """);
    Plant paid = new Plant("shop/relay", Kind.POST_IN_LISTENER, file, 5, 28);

    assertThat(row("not-checked", false, file, 3).grade(paid)).isEqualTo(Grade.NAMED);
    assertThat(row("not-checked", false, file, 2).grade(paid)).isEqualTo(Grade.SILENT);
    assertThat(row("not-checked", false, FILE, 3).grade(paid)).isEqualTo(Grade.SILENT);
    assertThat(row("passed", false, file, 3).grade(paid)).isEqualTo(Grade.SILENT);
  }

  private Grader finding(String rule, String severity, int column) {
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

  private Grader row(String outcome) {
    return row(outcome, false, FILE, 10);
  }

  private Grader row(String outcome, boolean setAside, String file, int line) {
    return grader(
        "mainChecks",
        Map.of(
            "check",
            "effects",
            "outcome",
            outcome,
            "setAside",
            setAside,
            "reason",
            "A reason.",
            "location",
            Map.of("path", file, "startLine", line)));
  }

  private Grader grader(String list, Map<String, Object> entry) {
    return new Grader(
        new ObjectMapper().valueToTree(Map.of(list, List.of(entry))),
        copy,
        List.of(POST, FIRST, SECOND));
  }
}
