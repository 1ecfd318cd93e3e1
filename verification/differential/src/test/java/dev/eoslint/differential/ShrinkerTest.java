package dev.eoslint.differential;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Random;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class ShrinkerTest {
  private final Grammar grammar = new Grammar();

  @Test
  void leavesOnlyWhatTheFailureNeeds() {
    Random random = new Random(1);
    Predicate<Derivation> fails = program -> program.toString().contains("total++");
    Derivation large =
        Stream.generate(() -> grammar.program(random))
            .filter(program ->
                program.toString().length() > 1500
                    && !program.toString().contains("count++; total++"))
            .filter(program ->
                program
                    .all()
                    .anyMatch(part -> part.production().code().equals("$set") && fails.test(part)))
            .findFirst()
            .orElseThrow();

    Derivation small = new Shrinker(grammar).shrink(large, fails);

    assertThat(small.toString()).contains("total++").hasSizeLessThan(100);
  }

  @Test
  void aSeedGivesTheSameProgram() {
    assertThat(grammar.program(new Random(7)))
        .isEqualTo(new Grammar().program(new Random(7)))
        .isNotEqualTo(grammar.program(new Random(8)));
  }
}
