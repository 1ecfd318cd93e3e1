package dev.eoslint.reports;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.InstanceOfAssertFactories.STRING;

import dev.eoslint.analyzer.lint.LintResult;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.rule.Severity;
import dev.eoslint.analyzer.source.Notice;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class BuildFailureTest {

  @TempDir private Path root;
  private ResultBuilder result;

  @BeforeEach
  void startResult() {
    result = new ResultBuilder(root);
  }

  @Test
  void givesOneWayToAcceptWhatFails() {
    add("A.java", "class A {}", Severity.WARNING);
    add("B.java", "class B {}", Severity.ERROR);
    add("application.yml", "acks: 0", Severity.WARNING);
    add("kafka.properties", "acks=0", Severity.INFO);

    assertThat(message().lines())
        .containsExactly(
            "eoslint found 1 error, 2 warnings, 1 info, and 'failOn' is 'warning'.",
            "The findings are listed above, and in the report 'eoslint.sarif'.",
            "To see why a line is reported: mvn eoslint:why -Deoslint.at=B.java:1",
            "To accept a finding, add a comment, as above line 1 of B.java: // eoslint:ignore[a-rule] REASON",
            "  or above line 1 of application.yml: # eoslint:ignore[a-rule] REASON");
  }

  @Test
  void gapsFailOnlyOnRequestAndAreLeftToTheLog() {
    LintResult withGap = result.gap("A.kt").build();

    assertThat(failureOf(withGap)).isEmpty();
    assertThat(failureOf(withGap.withGate(gate -> gate.withFailOnGaps(true))))
        .get(STRING)
        .isEqualTo(
            "eoslint could not check everything, and 'failOnGaps' is set. The places are listed above.");
  }

  @Test
  void unreadFileIsToldRatherThanTheFindings() {
    add("A.java", "class A {}", Severity.ERROR);
    result.notice(Notice.Level.INCOMPLETE, Site.startOf("B.java"), "It cannot be parsed.");

    assertThat(message())
        .startsWith("Part of the project was not checked")
        .contains("'failOnIncomplete'")
        .doesNotContain("It cannot be parsed.");
  }

  @Test
  void findingThatSaysHowToAcceptItGetsNoSecondWay() {
    result
        .file("A.java", "class A {}\n")
        .finding(ResultBuilder.finding("not-checked", Site.startOf("A.java")));
    assertThat(message()).doesNotContain("To accept");

    result.notice(Notice.Level.INCOMPLETE, Site.startOf("A.java"), "It cannot be parsed.");
    assertThat(message()).hasLineCount(1);
  }

  @Test
  void advisesNoCommentInJson() {
    add("connector.json", "{\"acks\": 0}", Severity.ERROR);

    assertThat(message()).doesNotContain("comment").endsWith("mvn eoslint:baseline");
  }

  @Test
  void quotesAPathForTheShell() {
    add("Bo's $app/A.java", "class A {}", Severity.ERROR);

    assertThat(message()).contains("-Deoslint.at='Bo'\\''s $app/A.java:1'");
  }

  private void add(String file, String line, Severity severity) {
    result
        .file(file, line + "\n")
        .finding(
            ResultBuilder.withSeverity(
                ResultBuilder.finding("a-rule", Site.startOf(file)), severity));
  }

  private String message() {
    return failureOf(result.build()).orElseThrow();
  }

  private Optional<String> failureOf(LintResult run) {
    return BuildFailure.inMaven(run, root).message(Path.of("eoslint.sarif"));
  }
}
