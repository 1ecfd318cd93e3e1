package dev.eoslint.benchmarks.company;

import static org.assertj.core.api.Assertions.assertThat;

import dev.eoslint.benchmarks.ChildProcess.Outcome;
import dev.eoslint.benchmarks.report.Launcher;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.OptionalLong;
import java.util.function.BiFunction;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class SweepTest {
  @TempDir Path folder;
  private Monorepo repository;

  @BeforeEach
  void divide() throws IOException {
    Path tree = Files.createDirectory(folder.resolve("tree"));
    Files.writeString(tree.resolve("Sender.java"), "class Sender {}");
    Files.writeString(
        tree.resolve("Loop.java"),
        "class Loop { Sender out; void run() { in.poll(); producer.beginTransaction(); } }");
    repository = Monorepo.copyOf(tree, Files.createDirectory(folder.resolve("scratch")));
  }

  /** Returns the changes that weaken the library's row, whose outcome depends on the run. */
  private List<Company> weakening(BiFunction<String, Path, String> outcomeOf)
      throws IOException, InterruptedException {
    Launcher eoslint =
        (arguments, root, patience) -> {
          String outcome =
              Files.exists(root.resolve("service"))
                  ? outcomeOf.apply(arguments.get(arguments.size() - 1), root)
                  : "passed";
          String report =
              """
              {"mainChecks": [{"check": "effects", "outcome": "%s", "location": {"path": "library/Sender.java"}}]}
              """
                  .formatted(outcome);
          return new Outcome(0, report, "", Duration.ZERO, Duration.ZERO, OptionalLong.empty());
        };
    return new Sweep(eoslint, repository)
        .trials(1).stream().filter(trial -> !trial.kept()).map(Sweep.Trial::company).toList();
  }

  @Test
  void neighborSharesTheLibraryAndHasNoTransaction() throws IOException {
    Path neighbor = repository.addNeighbor("service", "views");

    assertThat(repository.root().resolve("library/Sender.java")).exists();
    assertThat(neighbor.resolve("Loop.java")).content().contains("poll").doesNotContain("begin");
    assertThat(repository.services()).containsExactly("service", "views");
  }

  @Test
  void findsARowThatTheSelectionDrops() throws IOException, InterruptedException {
    assertThat(weakening((path, root) -> path.equals(".") ? "not-checked" : "passed"))
        .containsExactly(Company.SELECTED, Company.SELECTED_WITH_NEIGHBORS);
  }

  @Test
  void findsARowThatANeighborLowers() throws IOException, InterruptedException {
    assertThat(
            weakening((path, root) ->
                Files.exists(root.resolve("a-neighbor")) ? "not-checked" : "failed"))
        .containsExactly(Company.WITH_NEIGHBORS, Company.SELECTED_WITH_NEIGHBORS);
  }

  @Test
  void acceptsARowThatGetsStronger() throws IOException, InterruptedException {
    assertThat(weakening((path, root) -> path.equals(".") ? "not-checked" : "failed")).isEmpty();
  }
}
