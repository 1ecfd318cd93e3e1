package dev.eoslint.lsp;

import static dev.eoslint.lsp.SampleProject.CONSUMER;
import static org.assertj.core.api.Assertions.assertThat;

import dev.eoslint.analyzer.lint.Linter;
import dev.eoslint.analyzer.rule.RuleDescription;
import dev.eoslint.analyzer.rule.RuleSet;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.eclipse.lsp4j.FileChangeType;
import org.eclipse.lsp4j.InitializeParams;
import org.eclipse.lsp4j.PublishDiagnosticsParams;
import org.eclipse.lsp4j.WindowClientCapabilities;
import org.eclipse.lsp4j.WorkDoneProgressKind;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Holds the analysis inside a rule, to see what the server does meanwhile. */
final class SchedulingTest {

  @TempDir private Path folder;
  private final GateRule gate = new GateRule();

  private TestEditor editor() throws IOException {
    return editor(TestEditor.params(folder));
  }

  private TestEditor editor(InitializeParams params) throws IOException {
    RuleSet rules =
        new RuleSet(
            List.of(gate), List.of(RuleDescription.of(GateRule.class, "/")), Set.of("gate"));
    return new TestEditor(new Linter(rules), params);
  }

  @Test
  void staysResponsiveDuringARunAndPublishesOnlyTheLastOfManyEdits() throws Exception {
    SampleProject project = SampleProject.in(folder);
    try (TestEditor editor = editor()) {
      editor.open(project.relay());
      editor.settled();
      gate.holdNextRun();
      editor.replace(project.relay(), "shipments", "topic-0");
      gate.awaitHeld();

      for (int edit = 0; edit < 20; edit++) {
        editor.replace(project.relay(), "topic-" + edit, "topic-" + (edit + 1));
      }
      CompletableFuture<?> abandoned = editor.requestFixAll(project.relay());
      abandoned.cancel(true);
      assertThat(editor.hover(project.relay(), "package")).isNull();
      assertThat(editor.actionsAtCursor(project.relay(), "package")).isEmpty();
      int runsBefore = gate.runs();
      gate.release();

      assertThat(editor.settled().publishedFor(project.relay()))
          .extracting(PublishDiagnosticsParams::getVersion)
          .containsExactly(1, 22);
      assertThat(gate.runs()).isEqualTo(runsBefore + 1);
    }
  }

  @Test
  void showsProgressDuringALongRun() throws IOException, InterruptedException {
    SampleProject.in(folder);
    InitializeParams params = TestEditor.params(folder);
    params.getCapabilities().setWindow(new WindowClientCapabilities());
    params.getCapabilities().getWindow().setWorkDoneProgress(true);
    gate.holdNextRun();

    try (TestEditor editor = editor(params)) {
      RecordingClient client = editor.client();
      client.await(() -> !client.progress().isEmpty());
      assertThat(client.progress()).containsExactly(WorkDoneProgressKind.begin);

      gate.release();
      client.await(() -> client.progress().contains(WorkDoneProgressKind.end));
    }
  }

  @Test
  void doesNotRunForTheOutputOfABuild() throws IOException {
    SampleProject.in(folder);
    try (TestEditor editor = editor()) {
      editor.settled();
      int runsBefore = gate.runs();
      for (String name : List.of("target/classes/consumer.properties", "README.md", ".git/index")) {
        SampleProject.write(folder.resolve(name), CONSUMER);
        editor.report(folder.resolve(name), FileChangeType.Created);
      }
      editor.settled();

      assertThat(gate.runs()).isEqualTo(runsBefore);
    }
  }

  @Test
  void keepsItsDiagnosticsAfterAFaultAndRecovers() throws IOException {
    SampleProject project = SampleProject.in(folder);
    try (TestEditor editor = editor()) {
      editor.open(project.relay());
      assertThat(editor.settled().codes(project.relay())).containsExactly("gate");

      gate.setFailing(true);
      editor.setText(project.relay(), "class Relay {}");
      assertThat(editor.settled().codes(project.relay())).containsExactly("gate");
      assertThat(editor.client().shown()).singleElement().asString().contains("out of memory");

      gate.setFailing(false);
      editor.setText(project.relay(), "final class Relay {}");
      assertThat(editor.settled().codes(project.relay())).isEmpty();
    }
  }
}
