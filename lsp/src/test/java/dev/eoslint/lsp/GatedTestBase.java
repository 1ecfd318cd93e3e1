package dev.eoslint.lsp;

import static dev.eoslint.lsp.SampleProject.INSTANCE_ID;
import static dev.eoslint.lsp.SampleProject.RELAY;
import static org.assertj.core.api.Assertions.assertThat;

import dev.eoslint.reports.cache.ResultCache;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.eclipse.lsp4j.Diagnostic;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.io.TempDir;

/** Serves the built-in rules and a {@link GateRule}, and fails if the server logs a fault. */
abstract class GatedTestBase {

  static final String FLAWED = RELAY.replace(INSTANCE_ID, "\"relay\"");

  final GateRule gate = new GateRule();
  @TempDir Path folder;
  TestEditor editor;

  final void start() throws IOException {
    start(ResultCache.OFF, () -> {});
  }

  final void start(ResultCache cache, Runnable checkpoint) throws IOException {
    editor =
        new TestEditor(
            new Backend(gate.amongBuiltInRules(), cache, Optional.empty(), checkpoint),
            TestEditor.params(folder));
  }

  /** Returns the client once the full pass is held, with all that was published before. */
  final RecordingClient held() throws InterruptedException {
    gate.awaitHeld();
    return editor.synced();
  }

  /** Returns what a new server reports in the end for the editor's text of a file. */
  final List<Diagnostic> fromScratch(Path file) throws IOException {
    try (TestEditor other =
        new TestEditor(new GateRule().amongBuiltInRules(), TestEditor.params(folder))) {
      other.open(file, editor.text(file));
      return other.settled().diagnostics(file);
    }
  }

  @AfterEach
  final void closeEditor() throws IOException {
    gate.release();
    editor.close();
    assertThat(editor.client().logged()).isEmpty();
  }
}
