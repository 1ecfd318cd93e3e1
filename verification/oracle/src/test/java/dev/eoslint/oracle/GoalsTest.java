package dev.eoslint.oracle;

import static org.assertj.core.api.Assertions.assertThat;

import dev.eoslint.oracle.generator.Generator;
import dev.eoslint.oracle.program.Program;
import dev.eoslint.oracle.runner.Runner;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class GoalsTest {

  /** A larger batch begins with the programs of a smaller one, which are compared only once. */
  private static final Map<Long, List<Comparison>> COMPARED_BY_SEED = new HashMap<>();

  @Test
  void quickBatchMeetsTheGoals() throws IOException {
    assertGoals(1, 56);
  }

  @Test
  @Tag("slow")
  void largeBatchMeetsTheGoals() throws IOException {
    assertGoals(Long.getLong("oracle.seed", 1), Integer.getInteger("oracle.programs", 160));
  }

  /** Chance can decide whether a batch meets a share, but this goal holds for any seed. */
  @Test
  @Tag("slow")
  void noPipelineOfAnotherBatchHasTooStrongAVerdict() throws IOException {
    Figures figures = figures(Long.getLong("verdicts.seed", 2), 80);

    assertThat(figures.where(Comparison::tooStrong).comparisons())
        .map(Comparison::describe)
        .as(figures.table())
        .isEmpty();
  }

  private static Figures figures(long seed, int count) throws IOException {
    List<Comparison> compared = COMPARED_BY_SEED.computeIfAbsent(seed, key -> new ArrayList<>());
    if (compared.size() < count) {
      List<Program> further = Generator.programs(seed, count).subList(compared.size(), count);
      compared.addAll(Figures.of(further, Runner.observe(further)).comparisons());
    }
    return new Figures(List.copyOf(compared.subList(0, count)));
  }

  private static void assertGoals(long seed, int count) throws IOException {
    Figures figures = figures(seed, count);
    Figures harmful = figures.harmful();
    Figures harmless = figures.harmless();
    String table = figures.table();

    assertThat(harmless.size()).as(table).isBetween(count * 35 / 100, count * 65 / 100);
    assertThat(
            figures.where(c -> c.tooStrong() || c.sinkTooStrong()).comparisons().stream()
                .map(Comparison::describe))
        .as(table)
        .isEmpty();
    assertThat(10 * harmful.where(Comparison::warnsAtHarm).size())
        .as(table)
        .isGreaterThanOrEqualTo(9 * harmful.size());
    assertThat(10 * harmless.where(Comparison::hasObservedVerdict).size())
        .as(table)
        .isGreaterThanOrEqualTo(9 * harmless.size());
  }
}
