package dev.eoslint.reports.cache;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.eoslint.analyzer.source.BuildProperties;
import dev.eoslint.analyzer.source.DeepStack;
import dev.eoslint.analyzer.source.path.AtomicFiles;
import dev.eoslint.analyzer.source.path.Disk;
import dev.eoslint.analyzer.source.path.RunInput;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

final class CachedRunTest {

  @TempDir private Path folder;
  @TempDir private Path cache;
  private Path file;

  @BeforeEach
  void writeFile() throws IOException {
    file = Files.writeString(folder.resolve("input"), "one");
  }

  private CachedRun start() {
    return ResultCache.in(cache, List.of(folder.resolve("eoslint.jar"))).run("options");
  }

  /** Returns the text of what {@code work} gives, after "reused " if it did not run. */
  private static String get(CachedRun run, String name, Callable<?> work)
      throws ExecutionException {
    Optional<String> earlier = run.find(name).flatMap(found -> found.text("out"));
    if (earlier.isPresent()) {
      return "reused " + earlier.get();
    }
    String text = String.valueOf(run.record(work));
    Transcript output = new Transcript();
    output.add("out", text);
    run.store(name, output);
    return text;
  }

  private String get(Callable<?> work) throws ExecutionException {
    return get(start(), "report", work);
  }

  private String content() throws IOException {
    return new String(Disk.readAllBytes(file), StandardCharsets.UTF_8);
  }

  private List<Path> stored() throws IOException {
    return Disk.list(cache.resolve("results"));
  }

  @Test
  void onlyThePropertiesThatARunAsksForCount() throws Exception {
    assertThat(ask("stage", Map.of("number", "1"))).isEqualTo("unset");
    assertThat(ask("stage", Map.of("number", "2"))).isEqualTo("reused unset");
    assertThat(ask("stage", Map.of("stage", "dev"))).isEqualTo("dev");
    assertThat(ask("stage", Map.of("stage", "prod"))).isEqualTo("prod");
    assertThat(ask("stage", Map.of("stage", "dev", "number", "3"))).isEqualTo("reused dev");
  }

  @Test
  void storesNeitherTheNamesOfPropertiesNorSecrets() throws Exception {
    ask("walrus.password", Map.of("walrus.password", "narwhal", "env.OTHER", "beluga"));

    assertThat(stored())
        .isNotEmpty()
        .allSatisfy(entry ->
            assertThat(entry)
                .content(StandardCharsets.ISO_8859_1)
                .doesNotContain("walrus", "narwhal", "beluga"));
  }

  private String ask(String name, Map<String, String> values) throws ExecutionException {
    BuildProperties properties = new BuildProperties(values);
    CachedRun run =
        ResultCache.in(cache, List.of(folder.resolve("eoslint.jar"))).run(List.of(properties));
    return get(run, "report", () -> properties.get(name).orElse("unset"));
  }

  @Test
  void earlierContentFindsItsResultAgain() throws Exception {
    assertThat(get(this::content)).isEqualTo("one");
    Files.writeString(file, "two");
    assertThat(get(this::content)).isEqualTo("two");
    Files.writeString(file, "one");
    assertThat(get(this::content)).isEqualTo("reused one");
  }

  @Test
  void watchedRunTellsWhatHasChangedSinceEvenWithoutACache() throws Exception {
    CachedRun run = ResultCache.OFF.run();
    run.watchInputs();
    run.record(this::content);

    Files.delete(file);
    Files.writeString(file, "one");
    assertThat(run.changedInput()).isEmpty();

    Files.writeString(file, "other");
    assertThat(run.changedInput()).contains(file);
  }

  @Test
  void editDuringTheRunIsAChangeEvenIfItIsUndoneLater() throws Exception {
    CachedRun run = start();
    run.record(() -> Files.writeString(file, content() + " more"));
    Files.writeString(file, "one");

    assertThat(run.changedInput()).contains(file);
  }

  @Test
  void readsOfOtherThreadsCount() throws Exception {
    Callable<?> work = () -> DeepStack.call(() -> Disk.exists(file));
    get(work);
    Files.delete(file);

    assertThat(get(work)).isEqualTo("false");
  }

  @Test
  void editDuringTheRunIsNotKeptEvenIfItIsUndone() throws Exception {
    get(() -> {
      content();
      AtomicFiles.write(file, out -> out.write('x'));
      return content();
    });
    Files.writeString(file, "one");

    assertThat(get(this::content)).isEqualTo("one");
  }

  @Test
  void onlyTheOrderOfTimesCounts() throws Exception {
    Path compiled = Files.createFile(folder.resolve("Input.class"));
    Callable<?> stale = () -> Disk.isOlder(compiled, file, Duration.ZERO);
    Files.setLastModifiedTime(file, FileTime.fromMillis(10_000));
    assertThat(get(stale)).isEqualTo("false");
    Files.setLastModifiedTime(compiled, FileTime.fromMillis(20_000));
    assertThat(get(stale)).isEqualTo("reused false");
    Files.setLastModifiedTime(file, FileTime.fromMillis(30_000));
    assertThat(get(stale)).isEqualTo("true");
  }

  @DisabledOnOs(OS.WINDOWS)
  @Test
  void linkOutOfAScratchFolderIsAnInput() throws Exception {
    Path scratch = Files.createDirectory(folder.toRealPath().resolve("scratch"));
    Path link = Files.createSymbolicLink(scratch.resolve("link"), file);
    Callable<?> work =
        () -> {
          new RunInput(RunInput.Kind.SCRATCH_FOLDER, scratch).announce();
          return Disk.size(link);
        };
    get(work);
    assertThat(get(work)).isEqualTo("reused 3");
    Files.writeString(file, "three");
    assertThat(get(work)).isEqualTo("5");
  }

  @DisabledOnOs(OS.WINDOWS)
  @Test
  void runThatReadsAPipeIsNotKept() throws Exception {
    Path pipe = folder.resolve("pipe");
    assertThat(new ProcessBuilder("mkfifo", pipe.toString()).start().waitFor()).isZero();
    Callable<?> work =
        () -> {
          new RunInput(RunInput.Kind.CONTENT, pipe).announce();
          return "read";
        };
    get(work);

    assertThat(get(work)).isEqualTo("read");
  }

  @Test
  void inputOfALaterOutputCountsForAll() throws Exception {
    CachedRun first = start();
    get(first, "log", () -> "lines");
    get(first, "report", this::content);

    CachedRun second = start();
    assertThat(get(second, "log", () -> "lines")).isEqualTo("reused lines");
    assertThat(get(second, "report", this::content)).isEqualTo("reused one");
    Files.writeString(file, "two");
    assertThat(get(this::content)).isEqualTo("two");
  }

  @Test
  void anyDamagedByteOrTruncationIsAMiss() throws Exception {
    Random random = new Random(1);
    for (int trial = 0; trial < 60; trial++) {
      get(this::content);
      Path victim = stored().get(random.nextInt(3));
      byte[] bytes = Files.readAllBytes(victim);
      int at = random.nextInt(bytes.length);
      bytes[at] = (byte) ~bytes[at];
      Files.write(victim, random.nextBoolean() ? bytes : Arrays.copyOf(bytes, at));

      assertThat(get(this::content)).isEqualTo("one");
      assertThat(get(this::content)).isEqualTo("reused one");
      for (Path each : stored()) {
        Files.delete(each);
      }
    }
  }

  @Test
  void copyOfACacheIsAMiss() throws Exception {
    get(() -> "green");
    Path copy = Files.createDirectories(folder.resolve("checkout/results"));
    for (Path each : stored()) {
      Files.setLastModifiedTime(
          Files.copy(each, copy.resolve(each.getFileName())), FileTime.fromMillis(1000));
    }
    cache = copy.getParent();

    assertThat(get(() -> "red")).isEqualTo("red");
  }

  @Test
  void unusableFolderIsAMiss() throws Exception {
    cache = file;
    get(this::content);

    assertThat(get(this::content)).isEqualTo("one");
  }

  @Test
  void concurrentRunsEachGetAWholeResult() throws Exception {
    String text = "x".repeat(100_000);
    List<FutureTask<String>> runs =
        Stream.generate(() -> new FutureTask<>(() -> get(() -> content() + text)))
            .limit(16)
            .toList();
    runs.forEach(run -> new Thread(run).start());

    for (FutureTask<String> run : runs) {
      assertThat(run.get()).isIn("one" + text, "reused one" + text);
    }
  }

  @Test
  void oldestEntriesAreDroppedAndOtherFilesStay() throws Exception {
    Path results = Files.createDirectory(cache.resolve("results"));
    Path foreign = Files.createFile(results.resolve("notes.txt"));
    Files.setLastModifiedTime(foreign, FileTime.fromMillis(0));
    for (int age = 0; age < EntryFolder.MAX_ENTRIES; age++) {
      Files.setLastModifiedTime(
          Files.createFile(results.resolve(age + ".eoslint-entry")),
          FileTime.fromMillis(1000L * age));
    }

    get(this::content);

    assertThat(stored())
        .contains(foreign, results.resolve("2.eoslint-entry"))
        .doesNotContain(results.resolve("1.eoslint-entry"));
    assertThat(get(this::content)).isEqualTo("reused one");
  }

  @Test
  void keysTellValuesApartAndRefuseOpaqueOnes() {
    assertThat(Digest.of("a", "bc")).isNotEqualTo(Digest.of("ab", "c"));
    assertThat(Digest.of(new RunInput(RunInput.Kind.TYPE, file)))
        .isNotEqualTo(Digest.of(new RunInput(RunInput.Kind.CONTENT, file)));
    assertThatThrownBy(() -> Digest.of(new Object())).isInstanceOf(IllegalArgumentException.class);
  }
}
