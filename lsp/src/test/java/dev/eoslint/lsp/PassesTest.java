package dev.eoslint.lsp;

import static dev.eoslint.lsp.SampleProject.AUTO_COMMIT;
import static dev.eoslint.lsp.SampleProject.CONSTANT_ID;
import static dev.eoslint.lsp.SampleProject.CONSUMER;
import static dev.eoslint.lsp.SampleProject.INSTANCE_ID;
import static dev.eoslint.lsp.SampleProject.RELAY;
import static org.assertj.core.api.Assertions.assertThat;

import dev.eoslint.analyzer.lint.LintRequest;
import dev.eoslint.analyzer.lint.LintResult;
import dev.eoslint.analyzer.lint.LintSettings;
import dev.eoslint.analyzer.rule.Finding;
import dev.eoslint.reports.cache.ResultCache;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.eclipse.lsp4j.PublishDiagnosticsParams;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The four main checks come first, and nothing waits for the rest. */
final class PassesTest extends GatedTestBase {

  @Test
  void publishesTheMainChecksFirstAndEndsWithTheFindingsOfACheck() throws Exception {
    SampleProject project = SampleProject.in(folder);
    SampleProject.write(project.relay(), FLAWED);
    gate.holdNextRun();
    start();

    assertThat(held().codes(project.relay())).containsExactly(CONSTANT_ID);
    assertThat(editor.client().codes(project.consumer())).containsExactly(AUTO_COMMIT);
    gate.release();

    editor.settled();
    LintResult check =
        gate.amongBuiltInRules()
            .lint(new LintRequest(folder, List.of(folder), LintSettings.defaults()));
    assertThat(
            Stream.of(project.relay(), project.consumer())
                .flatMap(file -> editor.client().codes(file).stream()))
        .containsExactlyElementsOf(check.findings().stream().map(Finding::rule).toList());
    assertThat(editor.client().publishedFor(project.consumer())).hasSize(1);
  }

  @Test
  void keepsTheOtherFindingsWhileItReplacesThoseOfTheMainChecks() throws Exception {
    SampleProject project = SampleProject.in(folder);
    start();
    editor.open(project.relay(), FLAWED);
    int before = editor.settled().publishedFor(project.relay()).size();
    gate.holdNextRun();
    editor.replace(project.relay(), "\"relay\"", "\n" + INSTANCE_ID);

    assertThat(held().codes(project.relay())).containsExactly("gate");
    gate.release();
    assertThat(editor.settled().publishedFor(project.relay())).hasSize(before + 1);
  }

  @Test
  void showsNoMainCheckThatTheSettingsTurnOff() throws IOException {
    SampleProject project = SampleProject.in(folder);
    SampleProject.write(project.settings(), "rules:\n  main-checks: off\n");
    start();

    assertThat(editor.settled().publishedFor(project.consumer())).isEmpty();
  }

  @Test
  void beginsWithTheApplicationThatWasEditedLast() throws Exception {
    Path first = SampleProject.in(folder.resolve("first")).relay();
    Path second = SampleProject.in(folder.resolve("second")).relay();
    start();
    editor.open(first);
    editor.open(second);
    editor.settled();
    gate.holdNextRun();
    editor.replace(first, "shipments", "parcels");
    gate.awaitHeld();
    editor.replace(first, INSTANCE_ID, "\"one\"");
    editor.replace(second, INSTANCE_ID, "\"two\"");
    editor.synced();
    gate.release();

    assertThat(editor.settled().published())
        .filteredOn(sent ->
            sent.getDiagnostics().stream()
                .anyMatch(each -> each.getCode().getLeft().equals(CONSTANT_ID)))
        .extracting(PublishDiagnosticsParams::getUri)
        .containsExactly(TestEditor.uri(second), TestEditor.uri(first));
  }

  @Test
  void answersHoverQuickFixAndSaveDuringTheFullPass() throws Exception {
    SampleProject project = SampleProject.in(folder);
    gate.holdNextRun();
    start();
    gate.awaitHeld();
    editor.open(project.consumer());
    editor.open(project.relay());
    editor.synced();
    editor.replace(project.consumer(), "group.id", "# why\ngroup.id");
    editor.save(project.consumer());
    // The text that the first pass has read must outlast a collection, since the file has changed.
    System.gc();

    assertThat(editor.hover(project.consumer(), "true")).isNotNull();
    assertThat(editor.actions(project.consumer(), "true")).hasSize(3);
    assertThat(TestEditor.get(editor.requestFixAll(project.relay()))).isEmpty();
    editor.apply(TestEditor.get(editor.requestFixAll(project.consumer())).get(0).getRight());
    assertThat(editor.text(project.consumer()))
        .isEqualTo("# why\n" + CONSUMER.replace("true", "false"));
  }

  @Test
  void savesAFileWithNothingToFixBeforeItsEditIsAnalyzed() throws Exception {
    SampleProject project = SampleProject.in(folder);
    start();
    editor.open(project.relay());
    editor.settled();
    gate.holdNextRun();
    editor.replace(project.relay(), "shipments", "parcels");
    gate.awaitHeld();
    editor.replace(project.relay(), "parcels", "letters");

    assertThat(TestEditor.get(editor.requestFixAll(project.relay()))).isEmpty();
  }

  @Test
  void fixesAFindingOfAnotherRuleWithoutTheFullPass() throws Exception {
    SampleProject project = SampleProject.in(folder);
    start();
    String weak = RELAY.replace("    try (", "    output.put(\"acks\", \"1\");\n    try (");
    editor.open(project.relay(), weak);
    editor.settled();
    gate.holdNextRun();
    editor.replace(project.relay(), "shipments", "parcels");
    gate.awaitHeld();
    var answer = editor.requestFixAll(project.relay());
    editor.synced();
    gate.holdNextRun();
    gate.release();

    editor.apply(TestEditor.get(answer).get(0).getRight());
    assertThat(editor.text(project.relay()))
        .isEqualTo(weak.replace("shipments", "parcels").replace("\"1\"", "\"all\""));
  }

  @ParameterizedTest
  @ValueSource(strings = {".ModelChecker", ".Interpreter"})
  void anEditCancelsInTheMiddleOf(String stage) throws IOException {
    SampleProject project = SampleProject.in(folder);
    AtomicBoolean armed = new AtomicBoolean();
    AtomicInteger steps = new AtomicInteger();
    CompletableFuture<Boolean> inside = new CompletableFuture<>();
    CompletableFuture<Boolean> edited = new CompletableFuture<>();
    start(
        ResultCache.OFF,
        () -> {
          if (armed.get() && isCalledFrom(stage)) {
            steps.incrementAndGet();
            inside.complete(true);
            edited.join();
          }
        });
    editor.open(project.relay());
    editor.settled();
    armed.set(true);
    editor.replace(
        project.relay(),
        "    try (",
        "output.put(\"client.id\", \"relay\");\n".repeat(300) + "try (");
    assertThat(TestEditor.get(inside)).isTrue();

    editor.setText(project.relay(), "class Relay {}");
    editor.synced();
    edited.complete(true);

    assertThat(editor.settled().codes(project.relay())).isEmpty();
    assertThat(steps).hasValue(1);
  }

  /** The check before each entry point is not in the middle of anything. */
  private static boolean isCalledFrom(String stage) {
    return StackWalker.getInstance()
        .walk(frames ->
            frames
                .map(StackWalker.StackFrame::getClassName)
                .takeWhile(name -> !name.endsWith(".EntryPointRunner"))
                .anyMatch(name -> name.endsWith(stage)));
  }
}
