package dev.eoslint.stores.managers;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Holds eoslint to the transaction managers that the real Spring Boot creates and chooses. */
final class ManagersTest {

  private static final Path RECORDED = Path.of("src/test/resources/managers/observed.txt");

  /** Each setup is listed for three versions in turn, so this step takes all three. */
  private static final int SAMPLE_STEP = 5;

  @TempDir private Path folder;

  @Test
  void agreesWithTheRecordedRuns() throws IOException {
    Map<Setup, Map<Use, Outcome>> recorded = read();
    List<Setup> all = Setup.all();
    List<String> disagreements = new ArrayList<>();
    for (int index = 0; index < all.size(); index += SAMPLE_STEP) {
      Setup setup = all.get(index);
      for (Use use : setup.uses()) {
        Linted.of(setup, use, folder)
            .objectionTo(recorded.get(setup).get(use))
            .ifPresent(disagreements::add);
      }
    }

    assertThat(disagreements).isEmpty();
  }

  @Test
  void printsNoBeanWhoseNameOrPrecedenceIsTaken() throws IOException {
    assertThat(repositoryBeside("kafka:kafkaTransactionManager").snippets()).hasSize(1);
    for (String declared : List.of("kafka:transactionManager", "kafka:other!")) {
      Linted linted = repositoryBeside(declared);
      assertThat(linted.warnings()).as(declared).hasSize(1);
      assertThat(linted.snippets()).as(declared).isEmpty();
    }
  }

  private Linted repositoryBeside(String declared) throws IOException {
    return Linted.of(new Setup("3.5.6", Starter.JPA, true, declared, ""), Use.REPOSITORY, folder);
  }

  /** Starts the setups with the pasted ones, so that each application is built once. */
  @Test
  @Tag("slow")
  void agreesWithNewRunsAndItsCodeWorks() throws IOException, InterruptedException {
    Pattern selection = Pattern.compile(System.getProperty("managers", ""));
    List<Setup> chosen =
        Setup.all().stream().filter(setup -> selection.matcher(setup.toString()).find()).toList();
    List<Linted> first = new ArrayList<>();
    Map<Linted, Linted> second = new LinkedHashMap<>();
    Set<Setup> setups = new LinkedHashSet<>(chosen);
    for (Setup setup : chosen) {
      for (Use use : setup.uses()) {
        Linted linted = Linted.of(setup, use, folder);
        first.add(linted);
        // A wrong name needs a fix of its own, beside any bean that jOOQ needs.
        for (String code : use.namesAnother() ? List.<String>of() : linted.snippets()) {
          setups.add(setup.with(code));
          second.put(linted, Linted.of(setup.with(code), use, folder));
        }
      }
    }

    Map<Setup, Map<Use, Outcome>> observed = BootRuns.observe(setups, folder.resolve("runs"));

    List<String> lines = chosen.stream().map(setup -> line(setup, observed.get(setup))).toList();
    Files.write(Path.of("target/observed-managers.txt"), lines);
    assertThat(lines).isSubsetOf(Files.readAllLines(RECORDED));
    assertThat(first.stream().flatMap(each -> each.objectionTo(each.outcomeIn(observed)).stream()))
        .isEmpty();
    assertThat(second).isNotEmpty();
    second.forEach((before, after) -> {
      assertThat(before.snippets()).as("%s", before).hasSize(1);
      assertThat(after.outcomeIn(observed))
          .as("pasted into %s", before)
          .isEqualTo(Outcome.DATABASE);
      assertThat(after.warnings()).as("pasted into %s", before).isEmpty();
      assertThat(after.otherRules()).as("pasted into %s", before).isSubsetOf(before.otherRules());
    });
    System.out.printf("%d listeners linted, %d given code%n", first.size(), second.size());
  }

  private static String line(Setup setup, Map<Use, Outcome> outcomes) {
    return outcomes.values().stream().map(Outcome::name).collect(joining(" ", setup + " = ", ""));
  }

  private static Map<Setup, Map<Use, Outcome>> read() throws IOException {
    Map<String, String> lines = new HashMap<>();
    for (String line : Files.readAllLines(RECORDED)) {
      String[] parts = line.split(" = ", 2);
      lines.put(parts[0], parts[1]);
    }
    Map<Setup, Map<Use, Outcome>> recorded = new HashMap<>();
    Setup.all()
        .forEach(
            setup -> recorded.put(setup, BootRuns.outcomes(setup, lines.get(setup.toString()))));
    return recorded;
  }
}
