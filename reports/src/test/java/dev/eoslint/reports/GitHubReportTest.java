package dev.eoslint.reports;

import static dev.eoslint.reports.ResultBuilder.finding;
import static org.assertj.core.api.Assertions.assertThat;

import dev.eoslint.analyzer.lint.LintResult;
import dev.eoslint.analyzer.model.Site;
import java.nio.file.Path;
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

  @ParameterizedTest
  @CsvSource({"false, ::notice", "true, ::error"})
  void gapIsAnErrorOnlyIfItFailsTheRun(boolean failOnGaps, String command) {
    assertThat(
            Written.text(
                new GitHubReport(),
                new ResultBuilder(root)
                    .gap("A.kt")
                    .build()
                    .withGate(gate -> gate.withFailOnGaps(failOnGaps))))
        .startsWith(command)
        .endsWith("Not checked.%0AFix: Review it.\n");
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
