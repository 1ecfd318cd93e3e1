package dev.eoslint.reports;

import static dev.eoslint.reports.ResultBuilder.finding;
import static dev.eoslint.reports.ResultBuilder.withSeverity;
import static org.assertj.core.api.Assertions.assertThat;

import dev.eoslint.analyzer.lint.FailingLevel;
import dev.eoslint.analyzer.lint.LintResult;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.rule.Severity;
import dev.eoslint.analyzer.source.Notice;
import java.nio.file.Path;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class GitHubReportTest {
  @TempDir private Path root;

  @Test
  void escapesPropertiesAndMessage() {
    LintResult result =
        new ResultBuilder(root)
            .finding(finding("a-rule", new Site("a,b::c%.java", 2, 3, 2, 9), "'%0A' is wrong."))
            .build();

    assertThat(Written.text(new GitHubReport(), result))
        .isEqualTo(
            "::warning file=a%2Cb%3A%3Ac%25.java,line=2,endLine=2,col=3,endColumn=9,title=a-rule"
                + "::a,b::c%25.java:2:3: '%250A' is wrong.\n");
  }

  @Test
  void omitsColumnsOfARangeOfSeveralLines() {
    LintResult result =
        new ResultBuilder(root).finding(finding("a-rule", new Site("A.java", 2, 3, 4, 1))).build();

    assertThat(Written.text(new GitHubReport(), result)).contains("line=2,endLine=4,title=");
  }

  @Test
  void gapIsAnnotatedOnlyIfItFailsTheRun() {
    LintResult result = new ResultBuilder(root).gap("A.kt").build();

    assertThat(Written.text(new GitHubReport(), result)).isEmpty();
    assertThat(Written.text(new GitHubReport(), result.withGate(gate -> gate.withFailOnGaps(true))))
        .startsWith("::error")
        .endsWith("Not checked.%0AFix: Review it.\n");
  }

  @ParameterizedTest
  @CsvSource({
    "NEVER, ''",
    "ERROR, ::error",
    "WARNING, ::error ::warning",
    "INFO, ::error ::warning ::notice"
  })
  void findingIsAnnotatedOnlyIfItFailsTheRun(FailingLevel failOn, String commands) {
    ResultBuilder result = new ResultBuilder(root);
    for (Severity severity : Severity.values()) {
      result.finding(withSeverity(finding("a-rule", Site.startOf(severity + ".java")), severity));
    }

    assertThat(
            Written.text(
                    new GitHubReport(), result.build().withGate(gate -> gate.withFailOn(failOn)))
                .lines()
                .map(line -> line.substring(0, line.indexOf(' ')))
                .collect(Collectors.joining(" ")))
        .isEqualTo(commands);
  }

  @Test
  void unreadFileHasOneAnnotationAndNoneIfItMayPass() {
    Site file = Site.startOf("A.java");
    ResultBuilder result =
        new ResultBuilder(root).notice(Notice.Level.INCOMPLETE, file, "It cannot be parsed.");

    assertThat(Written.text(new GitHubReport(), result.build())).startsWith("::error");
    assertThat(
            Written.text(
                new GitHubReport(),
                result.build().withGate(gate -> gate.withFailOnIncomplete(false))))
        .isEmpty();
    assertThat(Written.text(new GitHubReport(), result.gap("A.java").build())).hasLineCount(1);
    assertThat(
            Written.text(new GitHubReport(), result.finding(finding("not-checked", file)).build()))
        .hasLineCount(1)
        .contains("title=not-checked");
  }

  @Test
  void saysWhenGitHubWillDropAnnotations() {
    ResultBuilder result = new ResultBuilder(root);
    for (int index = 0; index < 11; index++) {
      result.finding(finding("a-rule", Site.startOf("A.java")));
    }

    assertThat(Written.text(new GitHubReport(), result.build()))
        .hasLineCount(12)
        .endsWith("The log lists all 11.\n");
  }
}
