package dev.eoslint.rewrite;

import static dev.eoslint.rewrite.Trial.assertSame;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/**
 * The fixtures of the four checks and of the protocol rules keep their findings under several
 * refactorings at once. test-fixtures/README.md says how to run other seeds.
 */
final class CombinedRewritesTest {
  @TempDir(cleanup = CleanupMode.ON_SUCCESS)
  private Path folder;

  @Test
  @Tag("sweep")
  void eachRefactoringAppliesAndKeepsTheFindings() throws IOException {
    List<Rewrite> all = Rewrite.refactorings();

    List<Trial> trials = new CombinedTrials(all, folder).run(1, IntStream.range(0, all.size()));

    assertSame(trials);
    assertThat(trials)
        .extracting(trial -> trial.rewrites().get(0))
        .containsExactlyElementsOf(all.stream().map(Rewrite::name).toList());
  }

  @Test
  @Tag("slow")
  void manyRefactoringsKeepTheFindings() throws IOException {
    assertSame(
        new CombinedTrials(Rewrite.refactorings(), folder)
            .run(Long.getLong("rewrites.seed", 1), Trial.numbers(200)));
  }

  @Test
  void changedBehaviorIsNoticedAndItsCopyIsKept() throws IOException {
    Rewrite dropInit =
        Rewrite.of(
            "drop the init",
            target -> target.code().endsWith(".initTransactions();"),
            target -> target.becomes(""));

    List<Trial> trials =
        new CombinedTrials(List.of(dropInit, Rewrite.named("log before")), folder)
            .run(1, IntStream.of(0, 2, 4, 6));

    assertThat(trials)
        .anySatisfy(trial -> {
          assertThat(trial.gained()).contains("error init-transactions-missing");
          assertThat(trial.rewrites()).containsExactly("drop the init");
          assertThat(trial.copy()).isNotEmptyDirectory();
        });
  }
}
