package dev.eoslint.analyzer.engine.interpreter;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

final class BudgetTest {

  private final Budget budget = new Budget();

  @Test
  void everyEntryPointGetsTheSameSteps() {
    for (int entryPoint = 0; entryPoint < 100; entryPoint++) {
      assertThat(spendAll()).isEqualTo(Budget.STEPS + Budget.STEPS_TO_FINISH);
    }
  }

  /** Returns how many steps the next entry point may take. */
  private int spendAll() {
    budget.refill();
    return spend();
  }

  private int spend() {
    int steps = 1;
    while (budget.take()) {
      steps++;
    }
    assertThat(budget.isSpent()).isTrue();
    return steps;
  }
}
