package dev.eoslint.reports;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.eoslint.analyzer.lint.LintRequest;
import dev.eoslint.analyzer.lint.LintResult;
import dev.eoslint.analyzer.lint.LintSettings;
import dev.eoslint.analyzer.lint.Linter;
import dev.eoslint.analyzer.lint.TestResults;
import dev.eoslint.analyzer.model.KafkaApplication;
import dev.eoslint.analyzer.model.Producer;
import dev.eoslint.analyzer.rule.Confidence;
import dev.eoslint.analyzer.rule.FixIntent;
import dev.eoslint.analyzer.rule.Problem;
import dev.eoslint.analyzer.rule.Rule;
import dev.eoslint.analyzer.rule.RuleDescription;
import dev.eoslint.analyzer.rule.RuleInfo;
import dev.eoslint.analyzer.rule.RuleSet;
import dev.eoslint.analyzer.rule.Severity;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Automatic fixes in the reports for programs. */
final class FixReportsTest {

  private LintResult result;

  @RuleInfo(
      name = "weak",
      title = "Weak",
      since = "1",
      severity = Severity.WARNING,
      confidence = Confidence.HIGH,
      tags = "producer")
  private static final class Weak implements Rule {
    @Override
    public List<Problem> judge(KafkaApplication application) {
      Producer producer = application.producers().get(0);
      FixIntent intent =
          FixIntent.set(producer, producer.configs().get(0), "acks", "all")
              .withRisk("It is slower.");
      return List.of(Problem.at(producer.creation(), "Weak.").withIntent(intent));
    }
  }

  @BeforeEach
  void lint(@TempDir Path root) throws IOException {
    Files.writeString(
        root.resolve("producer.properties"),
        "bootstrap.servers=kafka:9092\nkey.serializer=a.B\nacks=1\nssl.key.password=hunter2\n");
    RuleDescription description =
        TestResults.rule(
            "weak",
            "Weak",
            "1",
            Severity.WARNING,
            Confidence.HIGH,
            "all",
            List.of("producer"),
            TestResults.page("# weak\n\nText.\n"));
    result =
        new Linter(new RuleSet(List.of(new Weak()), List.of(description), Set.of("weak")))
            .lint(new LintRequest(root, List.of(root), LintSettings.defaults()));
  }

  @Test
  void sarifCarriesTheReplacements() {
    JsonNode sarif = Written.json(new SarifReport(SarifOptions.reproducible("1")), result);

    assertThat(sarif.at("/runs/0/results/0/fixes"))
        .isEqualTo(
            Written.parsed(
                """
                [{"description": {"text": "Set acks to all. Unsafe: It is slower."},
                  "artifactChanges": [{
                    "artifactLocation": {"uri": "producer.properties", "uriBaseId": "SRCROOT"},
                    "replacements": [{
                      "deletedRegion": {"startLine": 3, "startColumn": 6, "endLine": 3, "endColumn": 7},
                      "insertedContent": {"text": "all"}}]}],
                  "properties": {"safe": false}}]
                """));
    assertThat(Written.schemaErrors("sarif-2.1.0.json", sarif)).isEmpty();
    assertThat(sarif.toString()).doesNotContain("hunter2");
  }

  @Test
  void jsonCarriesTheEdits() {
    JsonNode json = Written.json(new JsonReport("1"), result);

    assertThat(json.at("/findings/0/autofix"))
        .isEqualTo(
            Written.parsed(
                """
                {"title": "Set acks to all", "safe": false, "risk": "It is slower.",
                 "edits": [{
                   "location": {"path": "producer.properties",
                                "startLine": 3, "startColumn": 6, "endLine": 3, "endColumn": 7},
                   "replacement": "all"}]}
                """));
    assertThat(Written.schemaErrors("eoslint-report-1.schema.json", json)).isEmpty();
  }

  @Test
  void mavenNamesItsOwnGoal() {
    assertThat(new MavenConsoleLines(result).fixable())
        .contains("1 finding fixable with 'mvn eoslint:fix -Deoslint.fix.unsafe'.");
  }
}
