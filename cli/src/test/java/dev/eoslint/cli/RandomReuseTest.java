package dev.eoslint.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** After each of many random edits, a run with the cache gives the bytes of a run without it. */
@Tag("sweep")
final class RandomReuseTest {

  private static final int STEPS =
      Integer.getInteger("reuse.steps", Boolean.getBoolean("sweeps.all") ? 60 : 20);

  private static final List<List<String>> OPTIONS =
      List.of(
          List.of(),
          List.of("--strict", "--verbose", "orders"),
          List.of("--changed-since=HEAD", "--color=always"));

  /** A file and the contents that it can have. Most of them are equally long. */
  private record Variants(String file, List<String> contents) {
    Variants(String file, String template, String... values) {
      this(file, Stream.of(values).map(value -> template.replace("%s", value)).toList());
    }
  }

  private static final List<Variants> FILES =
      List.of(
          new Variants(ScratchProject.RELAY, ScratchProject.relay("%s"), "tx-1", "tx-2", "tx\"3"),
          new Variants(
              "billing/src/main/java/Relay.java", ScratchProject.relay("%s"), "tx-1", "tx-4"),
          new Variants(
              "orders/src/test/java/Trial.java",
              ScratchProject.relay("%s").replace("Relay", "Trial"),
              "tx-5",
              "tx-6"),
          new Variants(
              "orders/bin/Tool.java",
              ScratchProject.relay("%s").replace("Relay", "Tool"),
              "tx-7",
              "tx-8"),
          new Variants("orders/bin/Tool.class", List.of("")),
          new Variants("orders/target/classes/producer.properties", "acks=%s", "0", "1"),
          new Variants(
              "orders/src/main/resources/application.properties",
              Repositories.PREFIX + "tx-\nspring.kafka.producer.acks=%s",
              " 1",
              "-1"),
          new Variants("orders/pom.xml", Repositories.pom("shop", "%s"), "orders", "basket"),
          new Variants(".gitignore", "%s\n", "billing", "k8s/", "bin/"),
          new Variants("orders/src/.gitignore", "%s\n", "*.java", "*.json"),
          new Variants(
              ".eoslint.yml", "%s\n", "failOn: never", "failOn: error", "includeTests: true"),
          new Variants("notes.txt", List.of("one", "two")));

  @TempDir private Path folder;

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3})
  void cachedRunsEqualFreshRuns(long seed) throws IOException, InterruptedException {
    Random random = new Random(seed + Long.getLong("reuse.seed", 0));
    ScratchProject project = ScratchProject.create(folder);
    project.git("init", "-q");
    project.commit();
    CachedProject cached = new CachedProject(project, folder);
    String[] options = OPTIONS.get((int) (seed % OPTIONS.size())).toArray(String[]::new);
    int hits = 0;
    for (int step = 0; step < STEPS; step++) {
      edit(project, random);
      hits += cached.reuses(options) ? 1 : 0;
    }

    assertThat(hits).isBetween(STEPS / 10, STEPS * 9 / 10);
  }

  private static void edit(ScratchProject project, Random random)
      throws IOException, InterruptedException {
    Variants variants = FILES.get(random.nextInt(FILES.size()));
    Path file = project.root().resolve(variants.file());
    switch (random.nextInt(12)) {
      case 0, 1 -> Files.deleteIfExists(file);
      case 2 -> project.deploy(1 + random.nextInt(3));
      case 3 -> project.run("baseline");
      case 4 -> Files.deleteIfExists(project.root().resolve(ScratchProject.BASELINE));
      case 5 -> {
        project.git("add", "-A");
        project.git("commit", "--allow-empty", "-qm", "Change");
      }
      default -> {
        project.write(
            variants.file(), variants.contents().get(random.nextInt(variants.contents().size())));
        // All versions of a file have one time.
        Files.setLastModifiedTime(file, FileTime.fromMillis(1000));
      }
    }
  }
}
