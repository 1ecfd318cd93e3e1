package dev.eoslint.lsp;

import static dev.eoslint.lsp.SampleProject.AUTO_COMMIT;
import static dev.eoslint.lsp.SampleProject.CONSUMER;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.List;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The consumer of the sample gets its settings from a jar. */
final class RecordedClassPathTest {

  private static final String UNMET = "unmet-guarantee";

  @TempDir private Path folder;
  private SampleProject project;
  private Path jar;
  private Path record;

  @BeforeEach
  void moveSettingsToAJar() throws IOException {
    project = SampleProject.in(folder.resolve("relay"));
    Files.delete(project.consumer());
    jar = folder.resolve("settings-1.jar");
    record = project.root().resolve("target/eoslint/classpath.txt");
    writeJar(CONSUMER);
  }

  @Test
  void aPromiseThatAJarKeepsHoldsOnceABuildHasRecordedTheJar()
      throws IOException, InterruptedException {
    writeJar(CONSUMER.replace("true", "false"));
    SampleProject.write(
        project.relay(),
        SampleProject.RELAY.replace(
            "  public static", "  // eoslint:guarantee[exactly-once]\n  public static"));

    try (TestEditor editor = TestEditor.on(project.root())) {
      RecordingClient client = editor.settled();
      assertThat(client.codes(project.relay())).contains(UNMET);

      SampleProject.write(record, jar + "\n");
      client.await(() -> client.codes(project.relay()).isEmpty());

      writeJar(CONSUMER);
      client.await(() -> client.codes(project.relay()).contains(UNMET));
    }
  }

  @Test
  void aPlaceInAJarIsNamedAtTheFinding() throws IOException {
    SampleProject.write(record, jar + "\n");

    try (TestEditor editor = TestEditor.on(project.root())) {
      assertThat(editor.settled().codes(project.relay())).containsExactly(AUTO_COMMIT);
      assertThat(editor.client().diagnostics(project.relay()).get(0).getRelatedInformation())
          .allMatch(place -> place.getLocation().getUri().endsWith("Relay.java"))
          .anyMatch(
              place -> place.getMessage().endsWith("(consumer.properties:2 in settings-1.jar)"));
    }
  }

  @Test
  void aDamagedOrStaleRecordIsAsGoodAsNone() throws IOException {
    List<String> without = codes();
    assertThat(without).doesNotContain(AUTO_COMMIT);

    for (String rest : List.of("", "\n\0\n", "\n" + folder.resolve("gone.jar") + "\n")) {
      SampleProject.write(record, jar + rest);
      assertThat(codes()).isEqualTo(without);
    }
    SampleProject.write(record, jar + "\n");
    Files.setLastModifiedTime(record, FileTime.fromMillis(0));
    assertThat(codes()).isEqualTo(without);
  }

  private List<String> codes() throws IOException {
    try (TestEditor editor = TestEditor.on(project.root())) {
      List<String> codes = editor.settled().codes(project.relay());
      assertThat(editor.client().logged()).isEmpty();
      return codes;
    }
  }

  private void writeJar(String settings) throws IOException {
    try (ZipOutputStream out = new ZipOutputStream(Files.newOutputStream(jar))) {
      out.putNextEntry(new ZipEntry("consumer.properties"));
      out.write(settings.getBytes(StandardCharsets.UTF_8));
    }
  }
}
