package dev.eoslint.differential.environments;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.util.FileSystemUtils;

/**
 * Needs {@code helm}, {@code kustomize} and {@code docker-compose} on the PATH. The suite
 * "environments" installs them.
 */
@Tag("slow")
final class EnvironmentsTest {
  private static final long SEED = Long.getLong("environments.seed", 1);
  private static final int COUNT = Integer.getInteger("environments.count", 30);
  private static final Path KEPT = Path.of("target", "environments");

  @Test
  void noValueIsWrongAndNineOfTenAreDecided(@TempDir Path scratch) throws IOException {
    FileSystemUtils.deleteRecursively(KEPT);
    List<Truth.Grade> grades = new ArrayList<>();
    List<Long> broken = new ArrayList<>();
    // Each service has a seed of its own, so that it can be repeated alone.
    for (long seed = SEED; seed < SEED + COUNT; seed++) {
      Service service = Generator.generate(seed);
      try {
        Trial trial = Trial.run(service, scratch.resolve(Long.toString(seed)));
        grades.addAll(trial.grades());
        if (!trial.complaints().isEmpty()) {
          trial.writeTo(KEPT.resolve(Long.toString(seed)));
          keep(service, trial.complaints());
        }
      } catch (Exception failure) {
        broken.add(seed);
        keep(service, List.of("BROKEN " + failure));
      }
    }
    int wrong = Collections.frequency(grades, Truth.Grade.WRONG);
    int decided = Collections.frequency(grades, Truth.Grade.DECIDED);
    System.out.printf(
        "%s services from seed %s: of %s values, %s are decided and %s wrong. See %s%n",
        COUNT, SEED, grades.size(), decided, wrong, KEPT.toAbsolutePath());

    assertThat(broken).as("services that could not be rendered, started or linted").isEmpty();
    assertThat(wrong).as("wrong values").isZero();
    assertThat((double) decided / grades.size()).as("share of decided values").isBetween(0.9, 1.0);
  }

  private static void keep(Service service, List<String> complaints) throws IOException {
    service.writeTo(KEPT.resolve(service.seed() + "/service"));
    System.out.println(service.seed() + ": " + service.features());
    complaints.forEach(line -> System.out.println("  " + line));
  }
}
