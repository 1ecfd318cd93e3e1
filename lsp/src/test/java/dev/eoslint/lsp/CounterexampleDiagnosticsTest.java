package dev.eoslint.lsp;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import dev.eoslint.analyzer.lint.LintResult;
import dev.eoslint.analyzer.lint.LintSettings;
import dev.eoslint.analyzer.lint.TestResults;
import dev.eoslint.analyzer.model.Counterexample;
import dev.eoslint.analyzer.model.Counterexample.Kind;
import dev.eoslint.analyzer.model.Counterexample.Step;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.rule.Confidence;
import dev.eoslint.analyzer.rule.Finding;
import dev.eoslint.analyzer.rule.RelatedSite;
import dev.eoslint.analyzer.rule.Severity;
import dev.eoslint.analyzer.source.SourceRequest;
import dev.eoslint.analyzer.source.SourceTree;
import dev.eoslint.analyzer.source.TriggerWords;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.eclipse.lsp4j.Diagnostic;
import org.eclipse.lsp4j.DiagnosticRelatedInformation;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class CounterexampleDiagnosticsTest {

  @TempDir private Path root;

  private static Site at(String file, int line) {
    return new Site(file, line, 3, line, 9);
  }

  private String uri(String file) {
    return root.resolve(file).toUri().toString();
  }

  private Diagnostic diagnosticWith(Step... steps) {
    Finding finding =
        TestResults.finding(
            "a-rule",
            Severity.WARNING,
            Confidence.HIGH,
            "The mark comes first.",
            at("Billing.java", 31),
            List.of(new RelatedSite(at("Billing.java", 20), "the listener")),
            List.of(),
            "",
            "",
            new Counterexample(List.of(steps)));
    TriggerWords words = TriggerWords.of(List.of("send"), List.of("orders"));
    LintResult result =
        TestResults.result(
            root,
            List.of(finding),
            List.of(),
            List.of(),
            List.of(),
            TestResults.summary(0, 0, 0, true),
            SourceTree.read(new SourceRequest(root, List.of(root), List.of(), words, true)));
    ProjectScope scope = new ProjectScope(root, root, List.of(root));
    Analysis analysis =
        new Analysis(scope, Pass.Full.PASS, LintSettings.defaults(), result, Map.of(), List.of());
    return new Diagnostics(analysis, new Documents()).of(finding);
  }

  @Test
  void numberedStepsComeBeforeTheOtherRelatedPlaces() {
    Diagnostic diagnostic =
        diagnosticWith(
            new Step(Kind.ACTION, at("Billing.java", 31), "the event is marked"),
            new Step(Kind.FAULT, at("Gateway.java", 8), "the POST fails"),
            new Step(Kind.HARM, at("Billing.java", 29), "the charge never happens"));

    assertThat(diagnostic.getRelatedInformation())
        .extracting(
            DiagnosticRelatedInformation::getMessage,
            related -> related.getLocation().getUri(),
            related -> related.getLocation().getRange().getStart().getLine())
        .containsExactly(
            tuple("1. the event is marked", uri("Billing.java"), 30),
            tuple("2. the POST fails", uri("Gateway.java"), 7),
            tuple("3. the charge never happens", uri("Billing.java"), 28),
            tuple("the listener", uri("Billing.java"), 19));
  }

  @Test
  void aStepStaysPlainTextAndOutOfTheMessage() {
    String text = "[a](command:b) <img src=x> %s {0}";
    Diagnostic diagnostic = diagnosticWith(new Step(Kind.HARM, at("Billing.java", 1), text));

    assertThat(diagnostic.getRelatedInformation().get(0).getMessage()).isEqualTo("1. " + text);
    assertThat(diagnostic.getMessage().getLeft()).isEqualTo("The mark comes first.");
  }
}
