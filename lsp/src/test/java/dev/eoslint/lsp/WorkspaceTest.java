package dev.eoslint.lsp;

import static dev.eoslint.lsp.SampleProject.AUTO_COMMIT;
import static dev.eoslint.lsp.SampleProject.CONSTANT_ID;
import static dev.eoslint.lsp.SampleProject.CONSUMER;
import static dev.eoslint.lsp.SampleProject.INSTANCE_ID;
import static dev.eoslint.lsp.SampleProject.RELAY;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.eclipse.lsp4j.ClientCapabilities;
import org.eclipse.lsp4j.Diagnostic;
import org.eclipse.lsp4j.DiagnosticSeverity;
import org.eclipse.lsp4j.DidChangeWorkspaceFoldersParams;
import org.eclipse.lsp4j.FileChangeType;
import org.eclipse.lsp4j.InitializeParams;
import org.eclipse.lsp4j.PublishDiagnosticsParams;
import org.eclipse.lsp4j.Registration;
import org.eclipse.lsp4j.WorkspaceFoldersChangeEvent;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class WorkspaceTest {

  @TempDir private Path folder;

  @Test
  void lintsEachFolderWithItsOwnSettingsAndFollowsTheListOfFolders() throws IOException {
    SampleProject first = SampleProject.in(folder.resolve("first"));
    SampleProject second = SampleProject.in(folder.resolve("second"));
    SampleProject third = SampleProject.in(folder.resolve("third"));
    SampleProject.write(second.settings(), "rules:\n  " + AUTO_COMMIT + ": off\n");

    try (TestEditor editor = TestEditor.on(first.root(), second.root(), folder.resolve("gone"))) {
      assertThat(editor.settled().codes(first.consumer())).containsExactly(AUTO_COMMIT);
      assertThat(editor.client().codes(second.consumer())).isEmpty();

      editor
          .server()
          .getWorkspaceService()
          .didChangeWorkspaceFolders(
              new DidChangeWorkspaceFoldersParams(
                  new WorkspaceFoldersChangeEvent(
                      List.of(TestEditor.folder(third.root())),
                      List.of(TestEditor.folder(first.root())))));
      assertThat(editor.settled().codes(first.consumer())).isEmpty();
      assertThat(editor.client().codes(third.consumer())).containsExactly(AUTO_COMMIT);
    }
  }

  @Test
  void leavesAFileOfNestedFoldersToTheInnermost() throws IOException {
    SampleProject inner = SampleProject.in(folder.resolve("inner"));
    SampleProject.write(inner.settings(), "rules:\n  " + AUTO_COMMIT + ": warning\n");

    try (TestEditor editor = TestEditor.on(folder, inner.root())) {
      assertThat(editor.settled().diagnostics(inner.consumer()))
          .extracting(Diagnostic::getSeverity)
          .containsExactly(DiagnosticSeverity.Warning);
    }
  }

  @Test
  @SuppressWarnings("deprecation")
  void takesTheRootOfAnEditorThatKnowsNoFolders() throws IOException {
    SampleProject project = SampleProject.in(folder);
    InitializeParams params = TestEditor.params();
    params.setRootUri(TestEditor.uri(folder));

    try (TestEditor editor = TestEditor.with(params)) {
      assertThat(editor.settled().codes(project.consumer())).containsExactly(AUTO_COMMIT);
    }
  }

  @Test
  void findsTheProjectOfAnOpenFileWithoutAnyFolder() throws IOException {
    SampleProject project = SampleProject.in(folder);

    try (TestEditor editor = TestEditor.on()) {
      editor.open(project.relay());
      assertThat(editor.settled().codes(project.consumer())).containsExactly(AUTO_COMMIT);

      editor.close(project.relay());
      assertThat(editor.settled().codes(project.consumer())).isEmpty();
    }
  }

  @Test
  void lintsALooseFileAloneAndIgnoresWhatIsNoFile() throws IOException {
    Path loose = folder.resolve("Relay.java");
    Path neighbor = folder.resolve("Other.java");
    String flawed = RELAY.replace(INSTANCE_ID, "\"relay\"");
    SampleProject.write(neighbor, flawed.replace("Relay", "Other").replace("relay", "other"));

    try (TestEditor editor = TestEditor.on()) {
      editor.open(folder.resolve("Untitled.java"), "untitled:Untitled.java", flawed);
      editor.open(loose, flawed);

      // The consumer's settings are in a file that is not there, so auto-commit and isolation are
      // open.
      assertThat(editor.settled().codes(loose)).containsExactly("not-checked", CONSTANT_ID);
      assertThat(editor.client().diagnostics(loose).getFirst().getSeverity())
          .isEqualTo(DiagnosticSeverity.Warning);
      assertThat(editor.client().publishedFor(neighbor)).isEmpty();
    }
  }

  @Test
  void answersInTheEditorsSpellingOfAUri() throws IOException {
    SampleProject project =
        SampleProject.in(Path.of(URI.create(folder.toUri() + "M%C3%BCll%20(1)")));
    String spelling =
        TestEditor.uri(project.consumer()).replace("%C3%BC", "%c3%bc").replace("(", "%28");

    try (TestEditor editor = TestEditor.on(project.root())) {
      assertThat(editor.settled().codes(project.consumer())).containsExactly(AUTO_COMMIT);
      editor.open(project.consumer(), spelling, CONSUMER);

      assertThat(editor.settled().codes(project.consumer())).containsExactly(AUTO_COMMIT);
      assertThat(editor.client().publishedFor(project.consumer()))
          .last()
          .extracting(PublishDiagnosticsParams::getUri)
          .isEqualTo(spelling);
    }
  }

  @Test
  void keepsThePathsOfAFolderThatIsALink() throws IOException {
    SampleProject.in(folder.resolve("real"));
    SampleProject linked =
        new SampleProject(Files.createSymbolicLink(folder.resolve("link"), folder.resolve("real")));

    try (TestEditor editor = TestEditor.on(linked.root())) {
      assertThat(editor.settled().codes(linked.consumer())).containsExactly(AUTO_COMMIT);
      editor.open(linked.consumer(), CONSUMER.replace("true", "false"));
      assertThat(editor.settled().codes(linked.consumer())).isEmpty();
    }
  }

  @Test
  void asksTheEditorToWatchAndHandlesAFolderThatIsMovedAway() throws IOException {
    SampleProject project = SampleProject.in(folder.resolve("app"));
    Path java = project.root().resolve("src/main/java");

    try (TestEditor editor = TestEditor.on(project.root())) {
      assertThat(editor.settled().registrations())
          .extracting(Registration::getMethod)
          .containsExactly("workspace/didChangeWatchedFiles");

      Files.move(java, folder.resolve("away"));
      editor.report(java, FileChangeType.Deleted);
      assertThat(editor.settled().codes(project.consumer())).isEmpty();

      Files.move(folder.resolve("away"), java);
      editor.report(java, FileChangeType.Created);
      assertThat(editor.settled().codes(project.consumer())).containsExactly(AUTO_COMMIT);
    }
  }

  @Test
  void noticesChangesOnDiskItselfIfTheEditorCannotWatch() throws IOException, InterruptedException {
    SampleProject project = SampleProject.in(folder);
    InitializeParams params = TestEditor.params(folder);
    params.setCapabilities(new ClientCapabilities());

    try (TestEditor editor = TestEditor.with(params)) {
      RecordingClient client = editor.settled();
      assertThat(client.codes(project.consumer())).containsExactly(AUTO_COMMIT);
      assertThat(client.registrations()).isEmpty();

      SampleProject.write(project.consumer(), CONSUMER.replace("true", "false"));
      client.await(() -> client.codes(project.consumer()).isEmpty());
    }
  }

  @Test
  void noticesSettingsAboveTheWorkspaceFolder() throws IOException, InterruptedException {
    SampleProject module = SampleProject.in(folder.resolve("module"));
    SampleProject.write(folder.resolve(".eoslint.yml"), "rules:\n  " + AUTO_COMMIT + ": off\n");

    try (TestEditor editor = TestEditor.on(module.root())) {
      RecordingClient client = editor.settled();
      assertThat(client.codes(module.consumer())).isEmpty();

      SampleProject.write(folder.resolve(".eoslint.yml"), "");
      client.await(() -> client.codes(module.consumer()).contains(AUTO_COMMIT));
    }
  }
}
