package dev.eoslint.benchmarks.speed;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

final class RatiosTest {
  @Test
  void givesTheMedianAndNamesTheWorstOfTheMeasurableTrees() {
    Ratios ratios = new Ratios();
    ratios.add("instant", 1, 0);
    assertThat(ratios.summary()).isEqualTo("No tree was timed.");

    ratios.add("a", 1, 2);
    ratios.add("b", 6, 2);
    ratios.add("c", 9, 9);
    assertThat(ratios.summary()).isEqualTo("Median of 3: 1.00, worst: 3.00 (b)");
  }
}
