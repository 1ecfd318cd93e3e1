package dev.eoslint.analyzer.pipeline.suspect;

import static org.assertj.core.api.Assertions.assertThat;

import dev.eoslint.analyzer.pipeline.suspect.Operand.Trait;
import dev.eoslint.analyzer.symbols.JavaType;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** The tests that need whole programs are in the module {@code analyzer}, which can run them. */
final class OperandTest {

  @Test
  void aComputedValueKeepsDataAndOutcomeButNotTheLifetimeOfItsParts() {
    Operand field = Operand.of(Trait.LASTING).with(Trait.DATA);

    assertThat(Operand.from(List.of(field, Operand.of(Trait.OUTCOME))).traits())
        .containsExactlyInAnyOrder(Trait.DATA, Trait.OUTCOME);
  }

  @Test
  void aChoiceHasTheTraitsOfBothAndTheFirstKnownType() {
    Operand list = Operand.of(Trait.DATA).typed(Optional.of(JavaType.library("java.util.List")));

    Operand either = Operand.of(Trait.FAILURE).or(list);

    assertThat(either.traits()).containsExactlyInAnyOrder(Trait.DATA, Trait.FAILURE);
    assertThat(either.typeName()).isEqualTo("java.util.List");
  }

  @Test
  void anElementLastsOnlyIfItsContainerDoes() {
    Operand element = Operand.of(Trait.DATA);

    assertThat(element.inside(Operand.of(Trait.LASTING), List.of()).is(Trait.LASTING)).isTrue();
    assertThat(element.inside(Operand.UNKNOWN, List.of()).is(Trait.LASTING)).isFalse();
  }
}
