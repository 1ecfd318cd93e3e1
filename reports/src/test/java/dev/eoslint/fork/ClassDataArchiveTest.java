package dev.eoslint.fork;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class ClassDataArchiveTest {

  private static final String WRITES = "-XX:ArchiveClassesAtExit=";
  private static final String READS = "-XX:SharedArchiveFile=";

  @TempDir private Path cache;
  private Path jar;
  private Map<String, String> environment = Map.of();
  private List<String> options = List.of();
  private Duration later = Duration.ofMinutes(1);

  @BeforeEach
  void writeJar(@TempDir Path folder) throws IOException {
    jar = Files.writeString(folder.resolve("plugin.jar"), "code");
  }

  private ClassDataArchive build(boolean analyzes) {
    return ClassDataArchive.of(
        new ClassDataArchive.Launch(cache, List.of(jar), options, environment),
        analyzes,
        Instant.now().plus(later));
  }

  /** Runs two builds, and has the second write an archive as Java would. */
  private ClassDataArchive written() throws IOException {
    assertThat(build(true).options()).isEmpty();
    return drafting();
  }

  private ClassDataArchive drafting() throws IOException {
    ClassDataArchive build = build(true);
    assertThat(build.options()).singleElement().asString().startsWith(WRITES);
    Files.writeString(fileOf(build), "classes");
    return build;
  }

  private static Path fileOf(ClassDataArchive build) {
    return fileOf(build.options().get(0));
  }

  private static Path fileOf(String option) {
    return Path.of(option.substring(option.indexOf('=') + 1));
  }

  @ParameterizedTest
  @ValueSource(strings = {"cla", "clashes"})
  void damagedArchiveIsNotGivenToJavaAndIsWrittenAgain(String damaged) throws IOException {
    written().keep(true);
    Path archive = Files.writeString(fileOf(build(true)), damaged);

    assertThat(build(false).options()).isEmpty();
    assertThat(archive).doesNotExist();
    drafting().keep(true);
    assertThat(fileOf(build(true))).isEqualTo(archive).hasContent("classes");
  }

  @Test
  void draftOfAnInterruptedBuildGoesWhenTheArchiveIsThere() throws IOException {
    Path left = fileOf(written());

    drafting().keep(true);

    assertThat(left).doesNotExist();
  }

  @Test
  void draftForOtherOptionsGoesOnlyWhenItIsOld() throws IOException {
    Path other = fileOf(written());
    options = List.of("-Xss2m");

    written().keep(true);
    assertThat(other).exists();

    later = Duration.ofHours(2);
    assertThat(build(false).isWritten()).isFalse();
    assertThat(other).doesNotExist();
  }

  @Test
  void slowerOfTwoBuildsLeavesTheArchiveOfTheFaster() throws IOException {
    ClassDataArchive slower = written();
    drafting().keep(true);

    slower.keep(true);

    assertThat(build(true).options()).singleElement().asString().startsWith(READS);
    assertThat(fileOf(build(true))).hasContent("classes");
  }

  @Test
  void secondAnalysisWritesTheArchiveAndLaterBuildsReadIt() throws IOException {
    written().keep(true);

    String option = build(false).options().get(0);
    assertThat(option).startsWith(READS);
    assertThat(Path.of(option.substring(READS.length()))).hasContent("classes");
  }

  @Test
  void buildWithoutAnAnalysisWritesNone() {
    assertThat(build(true).isWritten()).isFalse();
    assertThat(build(false).isWritten()).isFalse();
  }

  @Test
  void buildServerMustKeepItsCacheForADay() throws IOException {
    environment = Map.of("CI", "true");
    assertThat(build(true).isWritten()).isFalse();
    // As when the cache has been restored.
    for (Path file : files()) {
      Files.setLastModifiedTime(file, FileTime.fromMillis(0));
    }
    assertThat(build(true).isWritten()).isFalse();

    later = Duration.ofHours(25);
    assertThat(build(true).isWritten()).isTrue();
  }

  @Test
  void changedJarGetsAnotherArchive() throws IOException {
    written().keep(true);
    Files.writeString(jar, "other code");

    assertThat(build(true).options()).isEmpty();
  }

  @Test
  void archiveOfAJvmThatWasKilledIsNotUsedOrTriedAgain() throws IOException {
    written().keep(false);

    assertThat(build(true).options()).isEmpty();
  }

  @Test
  void javaThatRefusesToWriteIsAskedOnce() throws IOException {
    assertThat(written().ifAccepted(sharing -> false).options()).isEmpty();
    assertThat(build(true).options()).isEmpty();
  }

  @Test
  void onlyTheNewestArchivesAreKept() throws IOException {
    for (int index = 0; index < 6; index++) {
      options = List.of("-Dround=" + index);
      written().keep(true);
    }

    assertThat(files()).filteredOn(file -> file.toString().endsWith(".jsa")).hasSize(4);
  }

  @Test
  void nothingIsWrittenIfCachesAreOffOrTheFolderIsUnusable() throws IOException {
    environment = Map.of("EOSLINT_CACHE", "off");
    assertThat(build(true).options()).isEmpty();
    assertThat(cache).isEmptyDirectory();

    environment = Map.of();
    Files.writeString(cache.resolve("classes"), "no folder");
    assertThat(build(true).options()).isEmpty();
  }

  /** Lists one class, and dumps the list itself. */
  private static class Rehearsal implements ClassDataArchive.Rehearsal {
    @Override
    public List<String> argumentsIn(Path folder) throws IOException {
      Files.writeString(Files.createDirectory(folder.resolve("samples")).resolve("A.java"), "");
      return List.of("check");
    }

    @Override
    public boolean java(List<String> arguments, Path folder)
        throws IOException, InterruptedException {
      if (arguments.contains("check")) {
        Files.writeString(fileOf(arguments.get(0)), "java/lang/Object\n");
        return false;
      }
      Files.copy(fileOf(arguments.get(1)), fileOf(arguments.get(2)));
      return true;
    }
  }

  /** Returns the empty file with which a launcher claims its archive. */
  private Path claimed() throws IOException {
    try (ZipOutputStream out = new ZipOutputStream(Files.newOutputStream(jar))) {
      for (String name : List.of("dev/eoslint/A.class", "dev/eoslint/a.txt", "org/B.class")) {
        out.putNextEntry(new ZipEntry(name));
      }
    }
    return Files.createFile(cache.resolve("classes-1-2.jsa"));
  }

  @Test
  void preparedArchiveHasTheLoadedAndTheOwnClassesAndNoDraftStays() throws Exception {
    Path archive = claimed();
    Path interrupted = Files.createDirectory(Path.of(archive + "." + UUID.randomUUID()));
    Files.writeString(interrupted.resolve("classes.jsa"), "half");
    Path results = Files.createDirectory(cache.resolve("results"));

    ClassDataArchive.prepare(archive, jar, new Rehearsal());

    assertThat(Files.readAllLines(archive)).containsExactly("java/lang/Object", "dev/eoslint/A");
    assertThat(cache.toFile().listFiles())
        .containsExactlyInAnyOrder(archive.toFile(), results.toFile());
  }

  @Test
  void slowerOfTwoLaunchersSucceedsWithTheArchiveOfTheFaster() throws Exception {
    Path archive = claimed();

    ClassDataArchive.prepare(
        archive,
        jar,
        new Rehearsal() {
          @Override
          public boolean java(List<String> arguments, Path folder)
              throws IOException, InterruptedException {
            ClassDataArchive.prepare(archive, jar, new Rehearsal());
            return super.java(arguments, folder);
          }
        });

    assertThat(archive).isNotEmptyFile();
    assertThat(cache.toFile().listFiles()).containsExactly(archive.toFile());
  }

  @Test
  void failedDumpIsNotKeptAndLeavesTheDraftOfAnotherLauncher() throws IOException {
    Path archive = claimed();
    Path other = Files.createDirectory(Path.of(archive + "." + UUID.randomUUID()));
    Rehearsal failing =
        new Rehearsal() {
          @Override
          public boolean java(List<String> arguments, Path folder)
              throws IOException, InterruptedException {
            return !super.java(arguments, folder);
          }
        };

    assertThatIOException().isThrownBy(() -> ClassDataArchive.prepare(archive, jar, failing));

    assertThat(archive).isEmptyFile();
    assertThat(cache.toFile().listFiles())
        .containsExactlyInAnyOrder(archive.toFile(), other.toFile());
  }

  private List<Path> files() throws IOException {
    try (Stream<Path> all = Files.list(cache.resolve("classes"))) {
      return all.toList();
    }
  }
}
