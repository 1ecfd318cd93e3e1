package dev.eoslint.stores;

import static java.util.stream.Collectors.counting;
import static java.util.stream.Collectors.groupingBy;
import static org.assertj.core.api.SoftAssertions.assertSoftly;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.util.FileSystemUtils;

/** Repairs generated services with the code that eoslint prints for them. */
final class SurroundingsTest {

  @TempDir private Path folder;

  @Test
  void repairedServicesAreGreen() throws IOException {
    List<Trial> trials = generate(Surroundings.random(1, 30), "sample");
    for (Trial trial : trials) {
      trial.repair();
    }

    check(trials);
  }

  @Test
  @Tag("slow")
  void repairedServicesKeepTheirBehaviorAndSurviveFailures()
      throws IOException, InterruptedException, ExecutionException {
    List<Trial> trials =
        generate(
            Surroundings.random(
                Long.getLong("surroundings.seed", 1),
                Integer.getInteger("surroundings.count", 300)),
            "run");
    List<Callable<Void>> lanes = new ArrayList<>();
    trials.stream()
        .collect(groupingBy(trial -> trial.choices().boot()))
        .forEach((boot, own) -> lanes.add(() -> run(own, folder.resolve(boot))));
    ExecutorService threads = Executors.newCachedThreadPool();
    try {
      for (Future<Void> lane : threads.invokeAll(lanes)) {
        lane.get();
      }
    } finally {
      threads.shutdown();
    }

    check(trials);
  }

  private static Void run(List<Trial> trials, Path folder)
      throws IOException, InterruptedException {
    ServiceHost host = new ServiceHost(trials.stream().map(Trial::project).toList(), folder);
    try {
      for (Trial trial : trials) {
        trial.run(host);
        if (!trial.faults().isEmpty()) {
          System.out.println(trial);
        }
      }
    } finally {
      host.stop();
    }
    return null;
  }

  /** Writes the services that {@code surroundings.only} selects by their number or name. */
  private static List<Trial> generate(List<Surroundings> all, String name) throws IOException {
    Path kept = Path.of("target/surroundings", name).toAbsolutePath();
    FileSystemUtils.deleteRecursively(kept);
    Pattern only = Pattern.compile(System.getProperty("surroundings.only", ""));
    List<Trial> trials = new ArrayList<>();
    for (int index = 0; index < all.size(); index++) {
      if (only.matcher(index + " " + all.get(index)).find()) {
        trials.add(new Trial(all.get(index), kept.resolve(Integer.toString(index))));
      }
    }
    return trials;
  }

  /** Prints the figures, keeps the folders of the services to look at, and checks the marks. */
  private static void check(List<Trial> trials) throws IOException {
    List<Trial> faulty = trials.stream().filter(trial -> !trial.faults().isEmpty()).toList();
    List<Trial> withoutCode = trials.stream().filter(trial -> !trial.givenCode()).toList();
    int sound = 0;
    for (Trial trial : trials) {
      if (trial.givenCode() && trial.faults().isEmpty()) {
        sound++;
        FileSystemUtils.deleteRecursively(trial.project().root());
      }
    }
    System.out.printf(
        "Of %s services, %s failed before their repair, and %s are given code. Of these, %s pass every step.%n"
            + "Faults by step: %s%nFaulty by twist: %s%nWithout code by twist: %s%n"
            + "Without code: %s%n",
        trials.size(),
        trials.stream().filter(trial -> !trial.workedBefore()).count(),
        trials.size() - withoutCode.size(),
        sound,
        faulty.stream()
            .flatMap(trial -> trial.faults().keySet().stream())
            .collect(groupingBy(step -> step, TreeMap::new, counting())),
        byTwist(faulty),
        byTwist(withoutCode),
        withoutCode);
    assertSoftly(all -> {
      all.assertThat(trials).isNotEmpty();
      all.assertThat(faulty).as("services with a fault").isEmpty();
      all.assertThat(withoutCode.size())
          .as("services without code")
          .isLessThanOrEqualTo(trials.size() / 5);
    });
  }

  private static Map<Twist, Long> byTwist(List<Trial> trials) {
    return trials.stream()
        .collect(groupingBy(trial -> trial.choices().twist(), TreeMap::new, counting()));
  }
}
