package dev.eoslint.oracle;

import static org.assertj.core.api.Assertions.assertThat;

import dev.eoslint.oracle.generator.Generator;
import dev.eoslint.oracle.program.Program;
import dev.eoslint.oracle.runner.Runner;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class GoalsTest {

  @Test
  void quickBatchMeetsTheGoals() throws IOException {
    assertGoals(1, 56);
  }

  @Test
  @Tag("slow")
  void largeBatchMeetsTheGoals() throws IOException {
    assertGoals(Long.getLong("oracle.seed", 1), Integer.getInteger("oracle.programs", 160));
  }

  private static void assertGoals(long seed, int count) throws IOException {
    List<Program> programs = Generator.programs(seed, count);
    Figures figures = Figures.of(programs, Runner.observe(programs));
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
