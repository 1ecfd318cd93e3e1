package dev.eoslint.lsp;

import static org.assertj.core.api.Assertions.assertThat;

import dev.eoslint.reports.cache.ResultCache;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.eclipse.lsp4j.CodeAction;
import org.eclipse.lsp4j.Diagnostic;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** While the full pass is held, a finding of the gate can only come from the result cache. */
final class RestartTest extends GatedTestBase {

  @TempDir private Path cacheFolder;
  private SampleProject project;

  @BeforeEach
  void analyze() throws IOException {
    project = SampleProject.in(folder);
    SampleProject.write(cacheFolder.resolve("eoslint.jar"), "code");
    start(cache(), () -> {});
    editor.open(project.relay());
    editor.settled();
  }

  private ResultCache cache() {
    return ResultCache.in(cacheFolder, List.of(cacheFolder.resolve("eoslint.jar")));
  }

  private RecordingClient startAgain() throws IOException, InterruptedException {
    gate.holdNextRun();
    start(cache(), () -> {});
    return held();
  }

  @Test
  void showsTheLastResultAtOnceAndConfirmsItSilently() throws Exception {
    editor.setText(project.relay(), FLAWED);
    editor.settled();
    editor.replace(project.relay(), "public final", "// why\npublic final");
    editor.save(project.relay());
    List<Diagnostic> last = editor.settled().diagnostics(project.relay());
    editor.close();

    assertThat(startAgain().diagnostics(project.relay())).hasSize(2).isEqualTo(last);
    gate.release();
    assertThat(editor.settled().publishedFor(project.relay())).hasSize(1);
  }

  @Test
  void movesAndSuppressesARestoredFinding() throws Exception {
    editor.close();
    startAgain();
    editor.open(project.relay());
    editor.replace(project.relay(), "public final", "// why\npublic final");

    assertThat(editor.synced().diagnostics(project.relay()))
        .isEqualTo(fromScratch(project.relay()));
    assertThat(editor.actions(project.relay(), "new KafkaProducer"))
        .extracting(CodeAction::getTitle)
        .containsExactly("Suppress gate here, with a reason");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "src/main/java/com/acme/Relay.java",
        "src/main/java/com/acme/Added.java",
        "src/main/resources/consumer.properties",
        ".eoslint.yml"
      })
  void restoresNothingAfterAChangeOf(String file) throws Exception {
    editor.close();
    SampleProject.write(folder.resolve(file), "\n");

    assertThat(startAgain().codes(project.relay())).doesNotContain("gate");
  }

  @Test
  void storesNothingOfUnsavedText() throws Exception {
    editor.setText(project.relay(), "class Relay {}");
    editor.settled();
    editor.close();

    assertThat(startAgain().codes(project.relay())).containsExactly("gate");
  }
}
