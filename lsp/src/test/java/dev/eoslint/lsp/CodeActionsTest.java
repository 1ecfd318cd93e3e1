package dev.eoslint.lsp;

import static dev.eoslint.lsp.SampleProject.AUTO_COMMIT;
import static dev.eoslint.lsp.SampleProject.CONSTANT_ID;
import static dev.eoslint.lsp.SampleProject.CONSUMER;
import static dev.eoslint.lsp.SampleProject.INSTANCE_ID;
import static dev.eoslint.lsp.SampleProject.RELAY;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.eclipse.lsp4j.CodeAction;
import org.eclipse.lsp4j.FileChangeType;
import org.eclipse.lsp4j.InitializeParams;
import org.eclipse.lsp4j.TextDocumentEdit;
import org.eclipse.lsp4j.WorkspaceEditCapabilities;
import org.eclipse.lsp4j.jsonrpc.messages.Either;
import org.junit.jupiter.api.Test;

final class CodeActionsTest extends EditorTestBase {

  private CodeAction action(Path file, String at, String titleStart) {
    List<CodeAction> matching =
        editor.actions(file, at).stream()
            .filter(action -> action.getTitle().startsWith(titleStart))
            .toList();
    assertThat(matching).hasSize(1);
    return matching.get(0);
  }

  private List<CodeAction> fixAll(Path file) {
    return TestEditor.get(editor.requestFixAll(file)).stream().map(Either::getRight).toList();
  }

  @Test
  void fixesAnUnsavedBuffer() throws IOException {
    editor.open(project.consumer(), "# 😀\r\n" + CONSUMER.replace("\n", "\r\n"));
    String before = editor.text(project.consumer());
    CodeAction action = action(project.consumer(), "true", "Set enable.auto.commit");
    editor.apply(action);

    assertThat(action.getIsPreferred()).isTrue();
    assertThat(editor.text(project.consumer())).isEqualTo(before.replace("true", "false"));
    assertThat(editor.settled().codes(project.consumer())).isEmpty();
  }

  @Test
  void refusesToFixAFileWhoseBytesTheEditorHasLost() throws IOException {
    String saved = "# Größe\n" + CONSUMER;
    Files.writeString(project.consumer(), saved, StandardCharsets.ISO_8859_1);
    editor.open(project.consumer(), saved.replace("öß", "\uFFFD\uFFFD"));

    CodeAction refused = action(project.consumer(), "true", "Cannot fix");
    assertThat(refused.getDisabled().getReason())
        .isEqualTo("Cannot fix consumer.properties: it is not valid UTF-8.");
    assertThat(refused.getEdit()).isNull();
    assertThat(fixAll(project.consumer()))
        .hasSize(1)
        .extracting(CodeAction::getEdit)
        .containsOnlyNulls();

    editor.replace(project.consumer(), "\uFFFD\uFFFD", "öß");
    assertThat(action(project.consumer(), "true", "Set enable.auto.commit").getEdit()).isNotNull();
  }

  @Test
  void fixesAFindingInAnotherFileThatIsNotOpen() throws IOException {
    SampleProject.write(
        project.consumer(), CONSUMER.replace("isolation.level=read_committed\n", ""));
    editor.report(project.consumer(), FileChangeType.Changed);
    editor.open(project.relay());
    CodeAction action = action(project.relay(), "new Properties()", "Set isolation.level");
    assertThat(action.getTitle()).endsWith("(edits consumer.properties)");
    assertThat(fixAll(project.relay())).isEmpty();
    editor.apply(action);

    assertThat(editor.text(project.consumer())).endsWith("\nisolation.level=read_committed\n");
    assertThat(editor.settled().codes(project.relay())).isEmpty();
  }

  @Test
  void fixAllLeavesAnInfoToItsQuickFix() throws IOException {
    Files.writeString(
        project.root().resolve(".eoslint.yml"), "rules: {auto-commit-in-transactional-loop: info}");
    editor.open(project.consumer());
    editor.settled();

    assertThat(fixAll(project.consumer())).isEmpty();
    assertThat(action(project.consumer(), "true", "Set enable.auto.commit").getEdit()).isNotNull();
  }

  @Test
  void labelsAnUnsafeFixAndLeavesItOutOfFixAll() {
    editor.open(project.relay(), RELAY.replace(INSTANCE_ID, "\"relay\""));
    editor.settled();
    CodeAction action = editor.actions(project.relay(), "output.put").get(0);

    assertThat(action.getTitle()).contains("(unsafe: ");
    assertThat(action.getIsPreferred()).isFalse();
    assertThat(fixAll(project.relay())).isEmpty();
  }

  @Test
  void fixesAllInTheLatestTextAlsoWhenTwoFixesWantTheSamePlace() throws IOException {
    editor.open(project.relay());
    editor.replace(
        project.relay(),
        "input.load(Relay.class.getResourceAsStream(\"/consumer.properties\"));",
        "input.put(\"bootstrap.servers\", \"kafka:9092\");\n    input.put(\"group.id\", \"relay\");");

    List<CodeAction> actions = fixAll(project.relay());
    assertThat(actions).extracting(CodeAction::getKind).containsExactly("source.fixAll.eoslint");
    editor.apply(actions.get(0));

    assertThat(editor.text(project.relay())).contains("enable.auto.commit", "read_committed");
    assertThat(editor.settled().codes(project.relay())).isEmpty();
    assertThat(fixAll(project.relay())).isEmpty();
  }

  @Test
  void suppressesInJava() throws IOException {
    editor.open(project.relay(), RELAY.replace(INSTANCE_ID, "\"relay\""));
    CodeAction action = action(project.relay(), "output.put", "Suppress");
    assertThat(action.getDiagnostics()).isEqualTo(editor.client().diagnostics(project.relay()));
    editor.apply(action);

    assertThat(editor.text(project.relay()))
        .contains(
            "    // eoslint:ignore["
                + CONSTANT_ID
                + "] TODO: say why this is safe\n    output.put");
    assertThat(editor.settled().codes(project.relay()))
        .containsExactly("suppression-without-reason");

    editor.replace(project.relay(), "TODO: say why this is safe", "only one instance runs");
    assertThat(editor.settled().codes(project.relay())).isEmpty();
  }

  @Test
  void suppressesOnTheFirstLineAfterAByteOrderMark() throws IOException {
    editor.open(project.consumer(), "\uFEFFenable.auto.commit=true\r\ngroup.id=relay\r\n");
    editor.apply(action(project.consumer(), "true", "Suppress"));

    assertThat(editor.text(project.consumer()))
        .startsWith("\uFEFF# eoslint:ignore[" + AUTO_COMMIT + "] ")
        .contains("safe\r\nenable.auto.commit=true\r\n");
    assertThat(editor.settled().codes(project.consumer()))
        .containsExactly("suppression-without-reason");
  }

  @Test
  void offersNothingElsewhereAndNoSuppressionOfASuppression() {
    editor.open(project.consumer(), "# eoslint:ignore[" + CONSTANT_ID + "] stale\n" + CONSUMER);
    assertThat(editor.settled().codes(project.consumer())).contains("unused-suppression");

    assertThat(editor.actions(project.consumer(), "group.id")).isEmpty();
    assertThat(editor.actions(project.consumer(), CONSTANT_ID))
        .extracting(CodeAction::getKind)
        .containsExactly("source.fixAll.eoslint");
  }

  @Test
  void selectsTheReasonInAnEditorThatTakesSnippets() throws IOException {
    WorkspaceEditCapabilities edits = new WorkspaceEditCapabilities();
    edits.setDocumentChanges(true);
    edits.setSnippetEditSupport(true);
    InitializeParams params = TestEditor.params(project.root());
    params.getCapabilities().getWorkspace().setWorkspaceEdit(edits);
    editor.close();
    editor = TestEditor.with(params);
    editor.open(project.consumer());

    TextDocumentEdit edit =
        action(project.consumer(), "true", "Suppress")
            .getEdit()
            .getDocumentChanges()
            .get(0)
            .getLeft();

    assertThat(edit.getTextDocument().getVersion()).isOne();
    assertThat(edit.getEdits().get(0).getRight().getSnippet().getValue())
        .isEqualTo("# eoslint:ignore[" + AUTO_COMMIT + "] ${0:TODO: say why this is safe}\n");
  }
}
