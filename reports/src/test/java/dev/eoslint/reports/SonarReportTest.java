package dev.eoslint.reports;

import static dev.eoslint.reports.ResultBuilder.finding;
import static dev.eoslint.reports.ResultBuilder.withSeverity;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.eoslint.analyzer.lint.LintResult;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.rule.Finding;
import dev.eoslint.analyzer.rule.Severity;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class SonarReportTest {
  @TempDir private Path root;

  @Test
  void hasWhatTheScannerRequires() {
    JsonNode report = Written.json(new SonarReport(), OrderRelaySample.in(root));

    assertThat(Written.schemaErrors("sonar-issues.schema.json", report)).isEmpty();
    assertThat(report.get("rules").findValuesAsText("id"))
        .hasSize(2)
        .hasSameElementsAs(report.get("issues").findValuesAsText("ruleId"));
  }

  @Test
  void ruleHasTheHighestSeverityOfItsFindings() {
    Finding warning = finding("a-rule", Site.startOf("A.java"));
    LintResult result =
        new ResultBuilder(root)
            .finding(warning)
            .finding(withSeverity(warning, Severity.ERROR))
            .build();

    assertThat(Written.json(new SonarReport(), result).findValuesAsText("severity"))
        .containsExactly("HIGH");
  }

  @ParameterizedTest
  @CsvSource({"send(a), 8, 0, 7", "send(a), 1, '', ''", "send(a), 9, '', ''", "send(ä), 8, '', ''"})
  void columnsCountFromZeroAndAreOmittedWhenUnsafe(
      String line, int endColumn, String start, String end) {
    LintResult result =
        new ResultBuilder(root)
            .file("A.java", line)
            .finding(finding("a-rule", new Site("A.java", 1, 1, 1, endColumn)))
            .build();
    JsonNode range = Written.json(new SonarReport(), result).findPath("textRange");

    assertThat(range.path("startColumn").asText()).isEqualTo(start);
    assertThat(range.path("endColumn").asText()).isEqualTo(end);
  }
}
