package dev.eoslint.maven;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.eoslint.analyzer.check.Comparison;
import dev.eoslint.analyzer.lint.LintResult;
import dev.eoslint.analyzer.rule.Severity;
import dev.eoslint.maven.BuildModule.Role;
import dev.eoslint.maven.FakeIde.Marker;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.apache.maven.plugin.MojoExecutionException;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.sonatype.plexus.build.incremental.BuildContext;
import org.sonatype.plexus.build.incremental.DefaultBuildContext;

final class IdeMarkersTest {

  private static final String FILE = "src/main/java/Writer.java";
  private static final String WRITER =
      """
      import java.util.Map;
      import org.apache.kafka.clients.producer.KafkaProducer;

      final class Writer {
        public static void main(String[] args) {
          new KafkaProducer<>(Map.of("transactional.id", "prices")).initTransactions();
        }
      }
      """;
  private static final AnalysisOptions OPTIONS = Results.options(Comparison.BASELINE);

  @TempDir private Path root;
  private final FakeIde ide = new FakeIde();
  private int runs;

  @BeforeEach
  void createProject() throws IOException {
    write(".eoslint.yml", "");
    write(
        "pom.xml",
        "<project><artifactId>shop</artifactId><modules><module>pricing</module></modules></project>");
    write("pricing/pom.xml", "<project><artifactId>pricing</artifactId></project>");
    write("pricing/" + FILE, WRITER);
  }

  @Test
  void leavesTheCommandLineToTheLog() {
    assertThat(IdeMarkers.areShownBy(new DefaultBuildContext())).isFalse();
    assertThat(IdeMarkers.areShownBy(ide)).isTrue();
  }

  @Test
  void marksFindingsWithTheirSeverityAndGapsAsWarnings() throws Exception {
    write(".eoslint.yml", "rules:\n  hardcoded-transactional-id: error\nfailOnUnchecked: false\n");
    write("pricing/src/main/java/A.kt", "import org.apache.kafka.clients.producer.KafkaProducer");
    build("pricing");

    assertThat(ide.markers())
        .extracting(Marker::severity)
        .containsExactly(BuildContext.SEVERITY_ERROR, BuildContext.SEVERITY_WARNING);
    Marker finding = ide.markers().get(0);
    assertThat(finding.file()).isEqualTo(root.resolve("pricing/" + FILE));
    assertThat(finding.line()).isEqualTo(6);
    assertThat(finding.message())
        .contains("'prices'", " Fix: ")
        .endsWith("[hardcoded-transactional-id]");
    assertThat(ide.markers().get(1).message())
        .startsWith("Not checked: Kotlin is not checked without its compiled classes");
  }

  @Test
  void marksALoweredFindingBeforeOtherInfos() throws Exception {
    LintResult result =
        Results.result(
            root.toRealPath(),
            List.of(Results.finding("A.java", Severity.INFO), Results.lowered("B.java")),
            List.of());

    new IdeMarkers(ide, root, "default").update(() -> result);

    assertThat(ide.markers())
        .extracting(Marker::file)
        .containsExactly(root.resolve("B.java"), root.resolve("A.java"));
  }

  @Test
  void replacesAndRemovesItsMarkers() throws Exception {
    build("pricing");
    write("pricing/" + FILE, "\n" + WRITER);
    ide.save(List.of(FILE), List.of());
    build("pricing");
    assertThat(ide.markers()).extracting(Marker::line).containsExactly(7);

    Files.delete(root.resolve("pricing/" + FILE));
    ide.save(List.of(), List.of(FILE));
    build("pricing");
    assertThat(ide.markers()).isEmpty();
  }

  @Test
  void removesTheMarkersFromBeforeARestart() throws Exception {
    build("pricing");
    ide.restart();
    write("pricing/" + FILE, "final class Writer {}");
    build("pricing");

    assertThat(ide.markers()).isEmpty();
  }

  @Test
  void doesNotRunForFilesThatItDoesNotRead() throws Exception {
    build("pricing");
    ide.save(List.of("README.md", "target/classes/application.yml"), List.of("target/A.class"));
    build("pricing");

    assertThat(runs).isOne();
    assertThat(ide.markers()).hasSize(1);
  }

  @Test
  void leavesTheFilesOfAModuleToThatModule() throws Exception {
    build("");
    ide.save(List.of("pricing/" + FILE), List.of());
    build("");

    assertThat(ide.markers()).isEmpty();
    assertThat(runs).isOne();
  }

  @Test
  void marksFilesUnderThePathThatTheIdeKnows() throws Exception {
    Files.createSymbolicLink(root.resolve("link"), root.resolve("pricing"));
    build("link");

    assertThat(ide.markers())
        .extracting(Marker::file)
        .containsExactly(root.resolve("link/" + FILE));
  }

  @Test
  void runsAgainAfterAnErrorInTheSettings() throws Exception {
    build("pricing");
    write(".eoslint.yml", "rulez: 1");
    ide.save(List.of(FILE), List.of());
    assertThatExceptionOfType(MojoExecutionException.class).isThrownBy(() -> build("pricing"));

    write(".eoslint.yml", "rules:\n  hardcoded-transactional-id: off\n");
    ide.save(List.of(), List.of());
    build("pricing");
    assertThat(ide.markers()).isEmpty();
  }

  private void build(String module) throws IOException, MojoExecutionException {
    Path folder = root.resolve(module);
    Reactor reactor =
        TestBuilds.reactor(List.of(TestBuilds.module(module, folder.toRealPath(), Role.REPORTS)));
    new IdeMarkers(ide, folder, "default")
        .update(() -> {
          runs++;
          return new Analyzer(reactor, folder).checkModules(OPTIONS);
        });
  }

  private void write(String file, String content) throws IOException {
    Path location = root.resolve(file);
    Files.createDirectories(location.resolveSibling(""));
    Files.writeString(location, content);
  }
}
