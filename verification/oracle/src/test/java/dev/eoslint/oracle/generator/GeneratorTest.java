package dev.eoslint.oracle.generator;

import static org.assertj.core.api.Assertions.assertThat;

import dev.eoslint.oracle.program.Program;
import java.util.List;
import org.junit.jupiter.api.Test;

class GeneratorTest {

  @Test
  void sameSeedGivesSameProgramsWhateverTheCount() {
    assertThat(Generator.programs(7, 200).subList(0, 100)).isEqualTo(Generator.programs(7, 100));
  }

  @Test
  void otherSeedGivesOtherPrograms() {
    assertThat(Generator.programs(7, 5)).isNotEqualTo(Generator.programs(8, 5));
  }

  @Test
  void noBatchIsRetriedForeverInOneTransaction() {
    assertThat(Generator.programs(7, 500))
        .map(Program::features)
        .filteredOn(features -> features.containsAll(List.of("batch-listener", "endless-back-off")))
        .isNotEmpty()
        .noneMatch(features -> features.contains("!recovered-inside-transaction"));
  }

  @Test
  void programsRarelyShareTheirFeatures() {
    assertThat(Generator.programs(7, 500).stream().map(Program::features).distinct())
        .hasSizeGreaterThan(400);
  }
}
