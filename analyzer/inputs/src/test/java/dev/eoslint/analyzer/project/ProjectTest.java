package dev.eoslint.analyzer.project;

import static org.assertj.core.api.Assertions.assertThat;

import dev.eoslint.analyzer.config.ConfigurationFiles;
import dev.eoslint.analyzer.kafka.KafkaVersion;
import dev.eoslint.analyzer.source.CompiledClasses;
import dev.eoslint.analyzer.source.FileKind;
import dev.eoslint.analyzer.source.ResolvedModule;
import dev.eoslint.analyzer.source.SourceFile;
import dev.eoslint.analyzer.source.SourceRequest;
import dev.eoslint.analyzer.source.TriggerWords;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class ProjectTest {
  private final Path root;
  private final TreeOnDisk tree;

  ProjectTest(@TempDir Path root) {
    this.root = root;
    this.tree = TreeOnDisk.in(root);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "src/it/acme/Feed.java",
        "src/acme/generated/Feed.java",
        "src/acme/BloodTest.java"
      })
  void namesMeanNothingInDeclaredSources(String file) {
    tree.withPom("", "a", "<build><sourceDirectory>${basedir}/src</sourceDirectory></build>")
        .with(file, "")
        .with("src/test/java/Helper.java", "");

    assertThat(paths(FileKind.JAVA)).containsExactly(file);
  }

  @ParameterizedTest
  @ValueSource(strings = {"com.acme.log", "out", "generated", "bin/tool"})
  void aDeclaredModuleIsReadWithItsOwnLayout(String module) {
    tree.withPom("", "parent", "<modules><module>" + module + "</module></modules>")
        .withPom(module, "a", "<build><testSourceDirectory>checks</testSourceDirectory></build>")
        .with(module + "/checks/Helper.java", "")
        .withJava(module);

    assertThat(paths(FileKind.JAVA)).containsExactly(module + "/src/main/java/a/A.java");
  }

  @Test
  void buildHelperAddsSourcesOutsideTheOutput() {
    tree.withPom(
            "",
            "a",
            """
            <build><plugins><plugin><artifactId>build-helper-maven-plugin</artifactId>
              <executions><execution><goals><goal>add-source</goal></goals><configuration>
                <sources><source>src-gen</source><source>target/avro</source></sources>
              </configuration></execution></executions>
            </plugin></plugins></build>
            """)
        .with("src-gen/A.java", "")
        .with("target/avro/B.java", "");

    assertThat(paths(FileKind.JAVA)).containsExactly("src-gen/A.java");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "sourceSets { main { java { srcDirs = ['src'] } }\n test { java.srcDir 'checks' } }",
        "sourceSets.main.java.srcDirs += 'src'; sourceSets.test.java.srcDirs = ['checks']",
        "sourceSets[\"main\"].java.setSrcDirs(listOf(\"src\")); buildDir = file(\"checks\")"
      })
  void gradleDeclaresSourceSets(String script) {
    tree.with("build.gradle", script).with("src/it/A.java", "").with("checks/B.java", "");

    assertThat(paths(FileKind.JAVA)).containsExactly("src/it/A.java");
  }

  @Test
  void theBuildFolderIsOutputOnlyForGradle() {
    tree.withPom("maven", "a", "")
        .with("maven/build/k8s/a.yaml", "")
        .with("maven/target/a.yaml", "")
        .with("gradle/build.gradle", "")
        .with("gradle/build/k8s/a.yaml", "");

    assertThat(paths(FileKind.YAML)).containsExactly("maven/build/k8s/a.yaml");
  }

  @Test
  void outputOfAnIdeIsRecognizedByItsContent() {
    tree.withPom("", "a", "")
        .with("bin/acme/A.class", "")
        .with("bin/application.yml", "")
        .with("out/deployment.yml", "");

    assertThat(paths(FileKind.YAML)).containsExactly("out/deployment.yml");
  }

  @Test
  void linkedSourcesAndResourcesBelongToTheModule() throws IOException {
    tree.withJava("").with("shared/B.java", "").with("shared/base.yml", "");
    Files.createSymbolicLink(root.resolve("src/main/java/B.java"), root.resolve("shared/B.java"));
    Files.createSymbolicLink(
        Files.createDirectory(root.resolve("src/main/resources")).resolve("application.yml"),
        root.resolve("shared/base.yml"));

    assertThat(paths(FileKind.JAVA))
        .containsExactly("src/main/java/B.java", "src/main/java/a/A.java");
    assertThat(paths(FileKind.YAML)).contains("src/main/resources/application.yml");
  }

  @Test
  void theRunningBuildToolSuppliesRootsAndVersions() {
    tree.withPom("", "a", "").with("src/it/A.java", "");

    Project project =
        read(
            new ResolvedModule(
                root,
                List.of(root.resolve("src")),
                List.of(),
                root.resolve("target"),
                Map.of("org.apache.kafka:kafka-clients", "2.8.2"),
                Map.of(),
                List.of(),
                List.of(),
                CompiledClasses.UNKNOWN));

    assertThat(project.sources().file("src/it/A.java")).isPresent();
    assertThat(KafkaVersionDetection.detect(project.buildFiles()))
        .containsEntry("", KafkaVersion.parse("2.8.2"));
  }

  @Test
  void gradleCompletesTheProjectOfTheScriptWithTheModulesThatItUses() {
    tree.with("settings.gradle", "include 'app', 'lib'")
        .with("app/build.gradle", "")
        .with("lib/build.gradle", "");

    Project project =
        read(
            ofGradle("app", List.of(root.resolve("lib"), root.resolve("undescribed"))),
            ofGradle("lib", List.of()));

    assertThat(project.buildFiles().projectsIn("app"))
        .singleElement()
        .satisfies(app -> assertThat(app.projectDependencies()).containsExactly("lib"));
  }

  private ResolvedModule ofGradle(String name, List<Path> used) {
    Path folder = root.resolve(name);
    return new ResolvedModule(
        folder,
        List.of(),
        List.of(),
        folder.resolve("build"),
        Map.of(),
        Map.of(),
        List.of(),
        used,
        CompiledClasses.UNKNOWN);
  }

  @Test
  void bootFiltersApplicationFilesBetweenAtSigns() {
    tree.withPom(
        "",
        "pay",
        """
        <parent>
          <groupId>org.springframework.boot</groupId>
          <artifactId>spring-boot-starter-parent</artifactId>
        </parent>
        <properties><zone>a</zone></properties>
        <profiles><profile><properties><zone>b</zone></properties></profile></profiles>
        """);

    assertThat(filtered("application.yml", "@project.artifactId@-${project.name}-@zone@"))
        .isEqualTo("pay-${project.name}-@{zone}");
    assertThat(filtered("other.properties", "@project.name@")).isEqualTo("@project.name@");
  }

  @ParameterizedTest
  @CsvSource({"true, pay-pay-${HOST}", "false, ${project.name}-@project.name@-${HOST}"})
  void mavenFiltersWhatThePomSays(boolean filtering, String expected) {
    tree.withPom(
        "",
        "pay",
        "<build><resources><resource><directory>src/main/resources</directory><filtering>"
            + filtering
            + "</filtering></resource></resources></build>");

    assertThat(filtered("a.properties", "${project.name}-@project.name@-${HOST}"))
        .isEqualTo(expected);
  }

  @Test
  void gradleExpandsProjectProperties() {
    tree.with("settings.gradle", "rootProject.name = 'pay'")
        .with(
            "build.gradle",
            "processResources { filesMatching('**/*.yml') { expand(project.properties) } }");

    assertThat(filtered("application.yml", "${name}-")).isEqualTo("pay-");
    assertThat(filtered("a.properties", "${name}-")).isEqualTo("${name}-");
  }

  private String filtered(String name, String value) {
    String path = "src/main/resources/" + name;
    tree.with(path, "key: " + value + "\n");
    Project project = read();
    return new ConfigurationFiles(project.sources(), project.buildFiles()::filterOf)
        .read(project.sources().file(path).orElseThrow())
        .orElseThrow()
        .documents()
        .get(0)
        .entries()
        .get(0)
        .value();
  }

  private List<String> paths(FileKind kind) {
    return read().sources().files(kind).stream().map(SourceFile::path).toList();
  }

  private Project read(ResolvedModule... resolved) {
    return Project.read(
        new SourceRequest(
            root,
            List.of(root),
            List.of(),
            TriggerWords.of(List.of("Kafka"), List.of("kafka")),
            false),
        List.of(resolved));
  }
}
