package dev.eoslint.cli;

import static dev.eoslint.cli.ScratchProject.HARDCODED;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.nio.charset.Charset;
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

final class ClassPathOptionTest {

  private static final String FOUND = StarterProject.MAIN + " " + HARDCODED;

  @TempDir private Path folder;

  private StarterProject starter;
  private ScratchProject project;

  @BeforeEach
  void createProject() throws IOException {
    starter = StarterProject.create(folder);
    project = starter.project();
  }

  @Test
  void readsJarsAndWildcards() {
    assertThat(project.findings()).doesNotContain(FOUND);
    assertThat(project.findings(starter.option())).contains(FOUND);
    assertThat(project.findings("--classpath", "../machine jars/*")).contains(FOUND);
  }

  @Test
  void readsAListInAnyEncodingAndSaysWhatItRead() throws IOException {
    for (Charset charset : List.of(StandardCharsets.UTF_8, StandardCharsets.UTF_16LE)) {
      String list =
          "\uFEFF"
              + starter.jar()
              + "\r\n\r\ngone.jar"
              + File.pathSeparator
              + "orders/target/classes\r\nbom.pom";
      Files.writeString(project.root().resolve("cp.txt"), list, charset);

      Call.Outcome outcome = project.run("--classpath=@cp.txt", starter.option(), "--verbose");

      assertThat(outcome.err())
          .contains("Class path: 2 jars\n", "Libraries read: shop-kafka-1.2.jar\n");
      assertThat(outcome.out() + outcome.err()).contains("'gone.jar' does not exist");
    }
  }

  @Test
  void saysWhenNothingIsReadFromIt() throws IOException {
    project.write("empty.txt", "\n");
    project.write("output.txt", "orders/target/classes");
    project.write("quoted.txt", "\"shop.jar\"");
    try (ZipOutputStream fat =
        new ZipOutputStream(Files.newOutputStream(folder.resolve("fat.jar")))) {
      fat.putNextEntry(new ZipEntry("BOOT-INF/lib/shop-kafka-1.2.jar"));
      Files.copy(starter.jar(), fat);
    }

    for (String nothing : List.of("@empty.txt", "@output.txt", "orders/*")) {
      assertThat(project.run("--classpath", nothing).err())
          .contains("warning: --classpath " + nothing + " names no jar");
    }
    assertThat(project.run("--classpath=@quoted.txt", "--format=json").out())
        .contains("shop.jar\\\"' does not exist");
    assertThat(project.run("--classpath=../fat.jar", "--format=json").out())
        .contains("'fat.jar' is a packaged application", "Unpack it");
  }

  @Test
  void explainsSlips() throws IOException {
    project.write("cp.txt", "a.jar");

    assertRefused("--classpath is empty", "--classpath", "");
    assertRefused("There is no file 'gone.jar'", "--classpath=gone.jar");
    assertRefused("There is no file 'gone.txt'", "--classpath=@gone.txt");
    assertRefused("'gone/*', which --classpath names, does not exist", "--classpath=gone/*");
    assertRefused("write --classpath @cp.txt", "--classpath=cp.txt");
    assertRefused("write --classpath '../machine jars/*'", "--classpath=../machine jars");
    assertRefused("Separate jars with", "--classpath=a.jar,b.jar");
    assertRefused("is not a list of jars", "--classpath=@" + starter.jar());
    assertRefused("Quote a wildcard", starter.option(), starter.jar().toString());
  }

  private void assertRefused(String message, String... arguments) {
    Call.Outcome outcome = project.run(arguments);

    assertThat(outcome.err()).contains(message);
    assertThat(outcome.exitCode()).isEqualTo(2);
  }

  @Test
  void theSettingTurnsItOff() throws IOException {
    project.write(".eoslint.yml", "readLibraries: false");

    assertThat(project.findings(starter.option())).isEqualTo(project.findings());
    assertThat(project.run(starter.option(), "-v").err()).contains("readLibraries is false");
  }

  @Test
  void keepsItsCacheWhereTheLaunchersDo() {
    Path caches = folder.resolve("caches");

    assertThat(call(caches).with("EOSLINT_CACHE", "off").run(starter.option()).exitCode()).isOne();
    assertThat(caches).doesNotExist();
    assertThat(project.root().resolve("off")).doesNotExist();

    String cold = call(caches).run(starter.option()).out();

    assertThat(caches.resolve("eoslint/libraries")).isNotEmptyDirectory();
    assertThat(call(caches).run(starter.option()).out()).isEqualTo(cold);
  }

  private Call call(Path caches) {
    return Call.in(project.root())
        .with(ScratchProject::linter)
        .with("XDG_CACHE_HOME", caches.toString());
  }

  @Test
  void theMergeBaseHasTheSameJars() throws IOException, InterruptedException {
    project.git("init", "-q");
    project.commit();

    assertThat(project.findings(starter.option(), "--changed-since=HEAD")).isEmpty();
  }

  @Test
  void theBaselineOutlastsAnUpgradeOfTheJar() throws IOException {
    assertThat(project.run("baseline", "--fail-on=info", starter.option()).exitCode()).isZero();
    Path newer = Files.copy(starter.jar(), folder.resolve("shop-kafka-1.3.jar"));

    assertThat(project.read(ScratchProject.BASELINE)).contains(HARDCODED).doesNotContain(".jar");
    assertThat(project.findings("--classpath=" + newer)).isEmpty();
  }

  @Test
  void fixLeavesLibrariesAlone() throws IOException {
    byte[] before = Files.readAllBytes(starter.jar());

    assertThat(project.run("fix", "--unsafe", "--diff", starter.option()).out()).isEmpty();
    assertThat(project.run("fix", "--unsafe", starter.option()).exitCode()).isOne();
    assertThat(starter.jar()).hasBinaryContent(before);
  }

  @Test
  void withoutItGapsNameTheDependencyExceptInTheCommittedMap() throws IOException {
    project.write(
        "orders/src/main/java/com/shop/orders/Returns.java",
        """
        package com.shop.orders;

        import com.shop.kafka.Ledger;
        import org.springframework.kafka.annotation.KafkaListener;

        @org.springframework.stereotype.Component
        class Returns {
          @org.springframework.beans.factory.annotation.Autowired Ledger ledger;

          @KafkaListener(topics = "returns", containerFactory = "shopFactory")
          void on(String item) {
            ledger.book(item);
          }
        }
        """);
    String hint = " It may be in com.shop:shop-kafka: to analyze it too, use --classpath";

    assertThat(project.run("--format=json").out())
        .contains("its settings manually." + hint, "include its sources." + hint);
    assertThat(project.run("--format=json", starter.option()).out()).doesNotContain("It may be in");
    assertThat(project.run("map", "--format=markdown").out())
        .contains("its settings manually.")
        .doesNotContain("It may be in");
  }

  @Test
  void classPathOfTheLastBuildIsUsedUntilABuildFileChanges() throws IOException {
    ScratchProject project = starter.project();
    assertThat(project.findings()).doesNotContain(FOUND);

    project.write("orders/target/eoslint/classpath.txt", starter.jar() + "\n");
    assertThat(project.findings()).contains(FOUND);
    assertThat(project.run().err()).doesNotContain("out of date");

    Files.setLastModifiedTime(
        project.root().resolve("orders/target/eoslint/classpath.txt"), FileTime.fromMillis(0));
    assertThat(project.findings()).doesNotContain(FOUND);
    assertThat(project.run().err()).contains("The jars of 1 module were not read", "out of date");
  }
}
