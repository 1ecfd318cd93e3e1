package dev.eoslint.maven;

import static org.assertj.core.api.Assertions.assertThat;

import dev.eoslint.analyzer.check.Comparison;
import dev.eoslint.analyzer.source.ClassPathRecord;
import dev.eoslint.analyzer.source.CompiledClasses;
import dev.eoslint.analyzer.source.ResolvedModule;
import dev.eoslint.maven.BuildModule.Role;
import dev.eoslint.reports.ReportFormat;
import dev.eoslint.reports.ReportOptions;
import dev.eoslint.reports.cache.ResultCache;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.apache.maven.plugin.MojoExecutionException;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Only {@code website} is built. Its sibling {@code relay} uses Kafka. */
final class CheckWithoutKafkaTest {

  private static final String RELAY = "relay/src/main/java/Relay.java";
  private static final String MANIFEST = "{apiVersion: apps/v1, kind: Deployment}";

  @TempDir private Path root;
  @TempDir private Path elsewhere;

  private List<Path> jars = List.of();
  private boolean leavesOutJars;

  @BeforeEach
  void createProject() throws IOException {
    root = root.toRealPath();
    write(".eoslint.yml", "");
    write(
        "pom.xml",
        pom("shop", "<modules><module>website</module><module>relay</module></modules>"));
    write("website/pom.xml", pom("website", ""));
    write("website/src/main/java/Page.java", "class Page {}");
    write("website/src/main/resources/application.yml", "server.port: 8080");
    write("relay/pom.xml", pom("relay", ""));
    write(RELAY, "class Relay { org.apache.kafka.clients.producer.Producer<?, ?> out; }");
  }

  @Test
  void checksAModuleThatItsSiblingDoesNotUseAndReusesTheResult() throws Exception {
    assertThat(attempt().orElseThrow().isReused()).isFalse();
    assertThat(attempt().orElseThrow().isReused()).isTrue();
  }

  @Test
  void givesUpOnceTheModuleUsesKafkaAndNoLongerThanThat() throws Exception {
    assertThat(attempt()).isPresent();

    Files.copy(root.resolve(RELAY), root.resolve("website/src/main/java/Relay.java"));
    assertThat(attempt()).isEmpty();
    assertThat(attempt()).isEmpty();

    Files.delete(root.resolve("website/src/main/java/Relay.java"));
    assertThat(attempt()).isPresent();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "website/src/main/resources/application.properties|spring.kafka.consumer.group-id=pages",
        "website/src/main/kotlin/Feed.kt|import org.apache.kafka.clients.producer.Producer",
        "website/src/main/java/Page.java|/* eoslint:guarantee[exactly-once] */ class Page {}",
        "website/deploy/relay.yaml|" + MANIFEST,
        ".eoslint.yml|guarantees: {Relay.run: exactly-once}"
      })
  void givesUpForAFileThatCanConcernKafka(String file, String content) throws Exception {
    write(file, content);

    assertThat(attempt()).isEmpty();
  }

  @Test
  void givesUpForALibraryOfTheSibling() throws Exception {
    write(
        "relay/pom.xml",
        pom(
            "relay",
            """
            <dependencies><dependency>
              <groupId>shop</groupId><artifactId>website</artifactId><version>1</version>
            </dependency></dependencies>
            """));

    assertThat(attempt()).isEmpty();
  }

  @Test
  void givesUpOnlyForAJarThatMentionsKafka() throws Exception {
    jars = List.of(jar("colors.jar", "color=red"));
    assertThat(attempt()).isPresent();

    jars = List.of(jar("runtime.jar", "spring.kafka.producer.transaction-id-prefix=fixed-"));
    assertThat(attempt()).isEmpty();

    jars = List.of(jar("kafka-clients-4.1.0.jar", ""));
    assertThat(attempt()).isEmpty();
  }

  @Test
  void givesUpIfOnlyTheJarsThatItLacksCanShowKafka() throws Exception {
    leavesOutJars = true;
    assertThat(attempt()).isPresent();

    write(RELAY, "class Relay {}");
    write("website/deploy/relay.yaml", MANIFEST);
    assertThat(attempt()).isEmpty();
  }

  @Test
  void reportsAStaleBaselineEntryAndAMissingJar() throws Exception {
    jars = List.of(elsewhere.resolve("runtime.jar"));
    write(
        ".eoslint-baseline.jsonl",
        """
        {"eoslintBaseline": 1}
        {"file": "website/src/main/java/Page.java", "rule": "unchecked-send", "symbol": "Page.show", "checksum": "8abd", "accepts": {"severity": "warning"}}
        """);

    String report =
        attempt()
            .orElseThrow()
            .get(
                new GoalOutput.ReportFile(
                    ReportFormat.JSON, new ReportOptions("1", root), Results.NO_OPTIONS))
            .parts()
            .getFirst()
            .text();

    assertThat(report).contains("\"staleBaselineEntries\": 1", "'runtime.jar' does not exist");
  }

  @Test
  void recordsNoPartOfAClassPathAndKeepsTheRecordOfTheSibling() throws Exception {
    jars = List.of(jar("colors.jar", "color=red"));
    write("website/target/eoslint/classpath.txt", "");
    write("relay/target/eoslint/classpath.txt", "");

    attempt().orElseThrow().recordClassPaths(/* all= */ true);

    assertThat(ClassPathRecord.existsIn(root.resolve("website"))).isFalse();
    assertThat(ClassPathRecord.existsIn(root.resolve("relay"))).isTrue();
  }

  private Optional<BuildCheck> attempt() throws MojoExecutionException {
    Path website = root.resolve("website");
    List<BuildModule> modules =
        List.of(
            TestBuilds.module("website", website, Role.REPORTS),
            TestBuilds.module("relay", root.resolve("relay"), Role.KEEPS_SILENT),
            TestBuilds.module("shop", root, Role.KEEPS_SILENT));
    Reactor reactor =
        new Reactor(
            modules, modules.stream().map(each -> resolved(each.folder())).toList(), List.of());
    return new CheckWithoutKafka(
            new CheckInputs(reactor, root, Results.options(Comparison.BASELINE), "3.10.0"),
            new BuildLibraries(
                folder -> folder.equals(website) ? jars : List.of(), Optional.empty()),
            Set.of(website),
            leavesOutJars)
        .attempt(ResultCache.in(elsewhere, List.of(elsewhere.resolve("plugin.jar"))));
  }

  private static ResolvedModule resolved(Path folder) {
    return new ResolvedModule(
        folder,
        List.of(folder.resolve("src/main/java"), folder.resolve("src/main/kotlin")),
        List.of(),
        folder.resolve("target"),
        Map.of(),
        Map.of(),
        List.of(),
        List.of(),
        CompiledClasses.UNKNOWN);
  }

  private static String pom(String name, String content) {
    return "<project><groupId>shop</groupId><artifactId>%s</artifactId><version>1</version>%s</project>"
        .formatted(name, content);
  }

  private Path jar(String name, String properties) throws IOException {
    Path jar = elsewhere.resolve(name);
    try (ZipOutputStream zip = new ZipOutputStream(Files.newOutputStream(jar))) {
      zip.putNextEntry(new ZipEntry("application.properties"));
      zip.write(properties.getBytes(StandardCharsets.UTF_8));
    }
    return jar;
  }

  private void write(String file, String content) throws IOException {
    Files.createDirectories(root.resolve(file).getParent());
    Files.writeString(root.resolve(file), content);
  }
}
