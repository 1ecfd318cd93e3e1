package dev.eoslint.reports;

import static dev.eoslint.reports.ResultBuilder.finding;
import static org.assertj.core.api.Assertions.assertThat;

import dev.eoslint.analyzer.lint.LintResult;
import dev.eoslint.analyzer.lint.TestResults;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.rule.Confidence;
import dev.eoslint.analyzer.rule.Severity;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import se.bjurr.violations.lib.ViolationsApi;
import se.bjurr.violations.lib.model.Violation;
import se.bjurr.violations.lib.reports.Parser;

final class ReportFormatTest {
  private static final Site SITE = new Site("src/A & B.java", 7, 3, 7, 9);
  private static final String MESSAGE = "Topic '<b>&amp;\"]]>注文😀' is wrong.";

  @TempDir private Path root;

  private String written(ReportFormat format, LintResult result) {
    return Written.text(format.report(new ReportOptions("0.1.0", root)), result);
  }

  private static LintResult resultIn(Path folder, String message) {
    return new ResultBuilder(folder)
        .file("empty.txt", "")
        .finding(
            TestResults.finding(
                "a-rule",
                Severity.ERROR,
                Confidence.HIGH,
                message,
                SITE,
                List.of(),
                List.of(),
                "Records are lost.",
                "Commit later."))
        .build();
  }

  /** Reads a report with the library behind the Violation Comments plugins. */
  private List<Violation> parsed(ReportFormat format, Parser parser, LintResult result)
      throws IOException {
    Files.writeString(root.resolve("report"), written(format, result));
    return List.copyOf(
        ViolationsApi.violationsApi()
            .findAll(parser)
            .inFolder(root.toString())
            .withPattern(".*report")
            .violations());
  }

  @ParameterizedTest
  @EnumSource(ReportFormat.class)
  void carriesMessageWhyAndFix(ReportFormat format) {
    assertThat(written(format, resultIn(root, "It is wrong.")))
        .contains("a-rule")
        .containsSubsequence("It is wrong.", "Records are lost.", "Commit later.");
  }

  @ParameterizedTest
  @EnumSource(ReportFormat.class)
  void givesNoCommandFromUserText(ReportFormat format) {
    assertThat(written(format, resultIn(root, "a\n::debug::b ##[error] \u001B \u202E")))
        .doesNotContain("\n::debug", "##[", "\u001B", "\u202E");
  }

  @ParameterizedTest
  @EnumSource(names = {"SARIF", "GITHUB", "MARKDOWN", "GITLAB", "JUNIT"})
  void namesFilesFromTheRepositoryRoot(ReportFormat format) throws IOException {
    Files.createDirectory(root.resolve(".git"));

    assertThat(written(format, resultIn(root.resolve("shop"), MESSAGE)))
        .containsPattern("[\"=`]shop/src/A");
  }

  @ParameterizedTest
  @CsvSource({"CHECKSTYLE, CHECKSTYLE", "GITLAB, CODECLIMATE"})
  void consumerReadsTheFindingUnchanged(ReportFormat format, Parser parser) throws IOException {
    List<Violation> violations = parsed(format, parser, resultIn(root, MESSAGE));

    assertThat(violations).hasSize(1);
    assertThat(violations.get(0).getFile()).endsWith(SITE.file());
    assertThat(violations.get(0).getStartLine()).isEqualTo(7);
    assertThat(violations.get(0).getRule()).endsWith("a-rule");
    assertThat(violations.get(0).getMessage())
        .endsWith(MESSAGE + " Records are lost. Fix: Commit later.");
  }

  @Test
  void xmlReplacesCharactersThatItCannotHold() throws IOException {
    LintResult result = resultIn(root, "a\0b\uFFFFc\uD800d");

    assertThat(parsed(ReportFormat.CHECKSTYLE, Parser.CHECKSTYLE, result).get(0).getMessage())
        .startsWith("a\uFFFDb\uFFFDc\uFFFDd");
  }

  @Test
  void gitLabFingerprintsDifferBetweenTwinsAndBetweenProjects() throws IOException {
    Files.createDirectory(root.resolve(".git"));
    List<String> fingerprints = new ArrayList<>();
    for (String project : List.of("shop", "billing")) {
      LintResult twins =
          new ResultBuilder(root.resolve(project))
              .file("empty.txt", "")
              .finding(finding("a-rule", SITE))
              .finding(finding("a-rule", SITE))
              .build();
      fingerprints.addAll(Written.json(new GitLabReport(), twins).findValuesAsText("fingerprint"));
    }

    assertThat(fingerprints).hasSize(4).doesNotHaveDuplicates();
  }

  @Test
  void cleanRunStillGivesDocuments() {
    LintResult clean = new ResultBuilder(root).build();

    assertThat(written(ReportFormat.GITLAB, clean)).isEqualTo("[]\n");
    assertThat(written(ReportFormat.CHECKSTYLE, clean)).endsWith("\"></checkstyle>\n");
    assertThat(written(ReportFormat.SONAR, clean)).contains("\"rules\": []", "\"issues\": []");
    assertThat(written(ReportFormat.MARKDOWN, clean)).endsWith("No findings.\n");
  }
}
