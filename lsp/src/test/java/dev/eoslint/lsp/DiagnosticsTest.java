package dev.eoslint.lsp;

import static dev.eoslint.lsp.SampleProject.AUTO_COMMIT;
import static dev.eoslint.lsp.SampleProject.CONSTANT_ID;
import static dev.eoslint.lsp.SampleProject.CONSUMER;
import static dev.eoslint.lsp.SampleProject.INSTANCE_ID;
import static dev.eoslint.lsp.SampleProject.RELAY;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Objects;
import org.eclipse.lsp4j.Diagnostic;
import org.eclipse.lsp4j.DiagnosticSeverity;
import org.eclipse.lsp4j.FileChangeType;
import org.eclipse.lsp4j.Position;
import org.eclipse.lsp4j.PublishDiagnosticsParams;
import org.eclipse.lsp4j.Range;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class DiagnosticsTest extends EditorTestBase {

  @Test
  void reportsAFindingInAFileThatIsNotOpen() {
    Diagnostic diagnostic = editor.settled().diagnostics(project.consumer()).get(0);

    assertThat(editor.client().codes(project.consumer())).containsExactly(AUTO_COMMIT);
    assertThat(diagnostic.getRange()).isEqualTo(new Range(new Position(1, 0), new Position(1, 23)));
    assertThat(diagnostic.getSeverity()).isEqualTo(DiagnosticSeverity.Error);
    assertThat(diagnostic.getSource()).isEqualTo("eoslint");
    assertThat(diagnostic.getMessage().getLeft())
        .startsWith("Transactional pipeline auto-commits offsets")
        .contains("\nFix: Set enable.auto.commit to false");
    assertThat(diagnostic.getRelatedInformation())
        .extracting(related -> related.getLocation().getUri())
        .contains(TestEditor.uri(project.relay()));
  }

  @Test
  void followsAnUnsavedBufferAndReturnsToTheDiskWhenItIsClosed() throws IOException {
    editor.open(project.consumer());
    assertThat(editor.settled().codes(project.consumer())).containsExactly(AUTO_COMMIT);

    editor.replace(project.consumer(), "true", "false");
    assertThat(editor.settled().codes(project.consumer())).isEmpty();

    editor.close(project.consumer());
    assertThat(editor.settled().codes(project.consumer())).containsExactly(AUTO_COMMIT);
  }

  @Test
  void updatesTheOtherFilesThatAnEditAffects() throws IOException {
    editor.open(project.consumer());
    editor.replace(project.consumer(), "isolation.level=read_committed\n", "");
    assertThat(editor.settled().codes(project.relay()))
        .containsExactly("pipeline-reads-uncommitted");

    editor.open(project.relay(), "package com.acme; class Relay {}");
    assertThat(editor.settled().codes(project.consumer())).isEmpty();
  }

  @Test
  void readsAFileThatIsNotOnDiskYet() {
    Path added = project.relay().resolveSibling("Second.java");
    editor.open(added, RELAY.replace("Relay", "Second").replace(INSTANCE_ID, "\"second\""));

    assertThat(editor.settled().codes(added)).containsExactly(CONSTANT_ID);
  }

  @Test
  void answersEveryVersionOfAnOpenDocument() throws IOException {
    editor.open(project.relay());
    editor.settled();
    editor.replace(project.relay(), "shipments", "parcels");

    assertThat(editor.settled().publishedFor(project.relay()))
        .extracting(PublishDiagnosticsParams::getVersion)
        .containsExactly(1, 2);
  }

  @ParameterizedTest
  @ValueSource(strings = {"\n", "\r\n", "\r"})
  void countsUtf16UnitsWithAnyLineEnd(String lineEnd) {
    String statement = "output.put(\"transactional.id\", \"relay\");";
    editor.open(
        project.relay(),
        RELAY.replace("output.put", "/* 😀ü */ output.put").replace("\n", lineEnd));
    editor.replace(project.relay(), INSTANCE_ID, "\"relay\"");

    Range range = editor.settled().diagnostics(project.relay()).get(0).getRange();

    assertThat(range.getStart()).isEqualTo(new Position(15, 14));
    assertThat(range).isEqualTo(editor.rangeOf(project.relay(), statement.replace(";", "")));
  }

  @Test
  void countsAByteOrderMarkOnlyIfTheEditorSendsIt() throws IOException {
    String text = "\uFEFFenable.auto.commit=true\ngroup.id=relay\n";
    SampleProject.write(project.consumer(), text);
    editor.report(project.consumer(), FileChangeType.Changed);
    assertThat(editor.settled().diagnostics(project.consumer()).get(0).getRange().getStart())
        .isEqualTo(new Position(0, 0));

    editor.open(project.consumer(), text);
    assertThat(editor.settled().diagnostics(project.consumer()).get(0).getRange())
        .isEqualTo(new Range(new Position(0, 1), new Position(0, 24)));
  }

  @Test
  void showsACoverageGapAsInformationUnlessGapsFailTheBuild() {
    Path kotlin = project.relay().resolveSibling("Sender.kt");
    editor.open(project.settings(), "failOnUnchecked: false");
    editor.open(kotlin, "import org.apache.kafka.clients.producer.KafkaProducer\nclass Sender");
    assertThat(editor.settled().codes(kotlin)).containsExactly("coverage-gap");
    assertThat(editor.client().diagnostics(kotlin).get(0).getSeverity())
        .isEqualTo(DiagnosticSeverity.Information);

    editor.setText(project.settings(), "failOnUnchecked: false\nfailOnGaps: true");
    assertThat(editor.settled().diagnostics(kotlin).get(0).getSeverity())
        .isEqualTo(DiagnosticSeverity.Warning);
  }

  @Test
  void showsAnIdFromOutsideOnceAndAsAnErrorOnRequest() {
    Path sender = project.relay().resolveSibling("Sender.java");
    editor.open(
        sender,
        """
        import org.apache.kafka.clients.producer.KafkaProducer;

        class Sender {
          public static void main(String[] args) {
            var settings = new java.util.Properties();
            settings.put("transactional.id", System.getenv("TX"));
            new KafkaProducer<String, String>(settings).initTransactions();
          }
        }
        """);
    assertThat(editor.settled().codes(sender)).containsExactly("not-checked");
    assertThat(editor.client().diagnostics(sender).getFirst().getSeverity())
        .isEqualTo(DiagnosticSeverity.Information);
    editor.open(project.settings(), "failOnUnchecked: true");
    assertThat(editor.settled().diagnostics(sender))
        .extracting(Diagnostic::getSeverity)
        .containsExactly(DiagnosticSeverity.Error);
  }

  @Test
  void explainsTheRuleOfAFindingAndOfASuppression() {
    editor.open(project.consumer(), CONSUMER + "# eoslint:ignore[random-transactional-id] why\n");
    editor.settled();

    assertThat(hoverText("commit=true"))
        .contains(AUTO_COMMIT, "**Why it matters**", "**When to ignore it**")
        .doesNotContain("```");
    assertThat(hoverText("random-")).contains("eoslint explain random-transactional-id");
    assertThat(editor.hover(project.consumer(), "group.id")).isNull();
  }

  @Test
  void hoverBeginsWithTheFixAsCode() {
    String request =
        "org.springframework.web.client.RestClient.create().post().uri(\"http://pay/charges\").body(o.value()).retrieve().toBodilessEntity();";
    editor.open(
        project.relay(),
        SampleProject.RELAY.replace(
            "orders.forEach", "for (var o : orders) " + request + "\norders.forEach"));
    editor.settled();

    assertThat(
            Objects.requireNonNull(editor.hover(project.relay(), "post()"))
                .getContents()
                .getRight()
                .getValue())
        .startsWith("**Fix**\n\n```java\n")
        .containsSubsequence("Idempotency-Key", "\n```\n", "**Why it matters**");
  }

  @Test
  void hoverListsTheRulesOfAGroup() {
    editor.open(project.consumer(), CONSUMER + "# eoslint:ignore[client-identity] why\n");
    editor.settled();

    assertThat(hoverText("client-identity"))
        .contains("(the group `client-identity`)", "- `random-transactional-id`");
  }

  private String hoverText(String at) {
    return Objects.requireNonNull(editor.hover(project.consumer(), at))
        .getContents()
        .getRight()
        .getValue();
  }
}
