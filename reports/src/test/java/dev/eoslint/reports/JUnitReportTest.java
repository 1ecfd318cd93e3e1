package dev.eoslint.reports;

import static dev.eoslint.reports.ResultBuilder.finding;
import static dev.eoslint.reports.ResultBuilder.withSeverity;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import dev.eoslint.analyzer.lint.FailingLevel;
import dev.eoslint.analyzer.lint.LintResult;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.rule.Severity;
import dev.eoslint.analyzer.source.Notice;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.apache.maven.plugin.surefire.log.api.NullConsoleLogger;
import org.apache.maven.plugins.surefire.report.ReportTestCase;
import org.apache.maven.plugins.surefire.report.TestSuiteXmlParser;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Reads the reports with Maven Surefire's parser. */
final class JUnitReportTest {
  private static final Site SITE = Site.startOf("A.java");

  @TempDir private Path root;

  private List<ReportTestCase> cases(Report report, LintResult result) throws Exception {
    Path file = Files.writeString(root.resolve("junit.xml"), Written.text(report, result));
    return new TestSuiteXmlParser(new NullConsoleLogger())
        .parse(file.toString()).stream().flatMap(suite -> suite.getTestCases().stream()).toList();
  }

  @ParameterizedTest
  @CsvSource({"NEVER, false, 0", "ERROR, false, 1", "WARNING, false, 2", "WARNING, true, 3"})
  void failsOnlyWhatFailsTheRun(FailingLevel level, boolean failOnGaps, int failures)
      throws Exception {
    LintResult result =
        new ResultBuilder(root)
            .finding(finding("a-rule", SITE))
            .finding(withSeverity(finding("a-rule", SITE), Severity.ERROR))
            .gap("A.java")
            .build();
    List<ReportTestCase> cases =
        cases(
            new JUnitReport(),
            result.withGate(gate -> gate.withFailOn(level).withFailOnGaps(failOnGaps)));

    assertThat(cases)
        .extracting(ReportTestCase::getName)
        .containsExactly("a-rule", "a-rule (2)", "coverage-gap/unsupported-language");
    assertThat(cases).filteredOn(ReportTestCase::hasFailure).hasSize(failures);
    assertThat(cases).filteredOn(ReportTestCase::hasSkipped).hasSize(3 - failures);
  }

  @Test
  void incompleteAnalysisIsAnError() throws Exception {
    LintResult result =
        new ResultBuilder(root).notice(Notice.Level.INCOMPLETE, SITE, "Found '<&]]>'.").build();

    assertThat(cases(new JUnitReport(), result))
        .extracting(ReportTestCase::hasError, ReportTestCase::getFailureDetail)
        .containsExactly(tuple(true, "A.java:1:1: Found '<&]]>'."));
  }

  @Test
  void cleanRunHasOnePassingCase() throws Exception {
    assertThat(cases(new JUnitReport(), new ResultBuilder(root).build()))
        .singleElement()
        .matches(ReportTestCase::isSuccessful);
  }
}
