package dev.eoslint.cli;

import static dev.eoslint.cli.ScratchProject.BASELINE;
import static dev.eoslint.cli.ScratchProject.HARDCODED;
import static dev.eoslint.cli.ScratchProject.MANIFEST;
import static dev.eoslint.cli.ScratchProject.RELAY;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** However a file is saved, named or placed, it gives the same findings. */
final class SavedFilesTest {

  private static final String CONFIG = "orders/src/main/resources/application.properties";

  private ScratchProject project;

  @BeforeEach
  void createProject(@TempDir Path folder) throws IOException {
    project = ScratchProject.create(folder);
    project.deploy(3);
    project.write(CONFIG, "#\u4e2d\nspring.kafka.producer.acks=0\n");
    project.write("orders/pom.xml", "<project><artifactId>orders</artifactId></project>");
  }

  @ParameterizedTest
  @ValueSource(strings = {RELAY, MANIFEST, CONFIG})
  void extensionMayBeInCapitals(String file) throws IOException {
    String expected = project.run().out();
    int dot = file.lastIndexOf('.');
    String renamed = file.substring(0, dot) + file.substring(dot).toUpperCase(Locale.ROOT);
    String content = project.read(file);
    Files.delete(project.root().resolve(file));
    project.write(renamed, content);

    assertThat(project.run().out()).isEqualToIgnoringCase(expected);
  }

  @Test
  void settingsBaselineAndBuildFilesMayBeInCapitalsToo() throws IOException {
    project.write(
        "stock/build.GRADLE",
        "dependencies { implementation 'org.apache.kafka:kafka-clients:3.6.2' }");
    project.write("stock/src/main/java/Relay.java", ScratchProject.relay("stock-tx"));
    Files.delete(project.root().resolve(".eoslint.yml"));
    project.write(".eoslint.YML", "failOn: never\n");
    assertThat(project.run().exitCode()).isZero();
    assertThat(project.run("-v").err()).contains("3.6.2 in stock");

    assertThat(project.run("baseline", "--fail-on=info").exitCode()).isZero();
    Files.move(project.root().resolve(BASELINE), project.root().resolve(".eoslint-baseline.JSONL"));
    assertThat(project.findings()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"deployment", "Deployment.", "\uFF24eployment"})
  void misspelledKindIsAGap(String kind) throws IOException {
    project.replace(MANIFEST, "Deployment", kind);
    assertThat(project.run().err()).contains("Kubernetes has no kind '" + kind + "'");

    project.replace(MANIFEST, kind, "DeploymentReport");
    assertThat(project.run().err()).doesNotContain(": gap: ");
  }

  @Test
  void noBreakSpaceInATemplateIsAGap() throws IOException {
    project.replace(MANIFEST, "replicas: 3", "replicas: {{ .Values.count }}");
    assertThat(project.run().err()).doesNotContain(": gap: ");

    project.replace(MANIFEST, "apiVersion: ", "apiVersion:\u00A0");
    assertThat(project.run().err()).contains("A no-break space follows 'apiVersion:'");
  }

  @Test
  void nulInAScriptHidesNoTable() throws IOException {
    project.write(
        "job.sql",
        "-- a \0 b\nCREATE TABLE t (a INT) WITH ('connector' = 'kafka', 'topic' = 't');");

    assertThat(project.run("job.sql").err()).contains("Analyzed 1 file");
  }

  @Test
  void moduleBelowSrcIsNoSourceSet() throws IOException {
    String file = "src/load-test-driver/src/main/java/Relay.java";
    project.write(file, ScratchProject.relay("driver-tx"));
    project.write("src/load-test/java/Relay.java", ScratchProject.relay("load-tx"));
    project.write("src/it/pom.xml", "<project/>");
    project.write("src/it/src/main/java/Relay.java", ScratchProject.relay("it-tx"));

    assertThat(project.findings())
        .filteredOn(line -> line.startsWith("src/"))
        .containsExactly(file + " " + HARDCODED);
    assertThat(project.findings(file)).containsExactly(file + " " + HARDCODED);
  }
}
