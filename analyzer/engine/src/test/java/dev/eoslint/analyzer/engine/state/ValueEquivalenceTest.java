package dev.eoslint.analyzer.engine.state;

import static org.assertj.core.api.Assertions.assertThat;

import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.model.Value;
import java.util.List;
import org.junit.jupiter.api.Test;

final class ValueEquivalenceTest {
  private static final AbstractValue NOW =
      AbstractValue.of(new Value.Random("Instant.now()", List.of(Site.startOf("Main.java"))));

  private final State state = new State();

  private Object outlineOfHolder(AbstractValue content) {
    return ValueEquivalence.outline(
        state.reference(HeapObject.Sequence.ofJust(List.of(content))), state);
  }

  @Test
  void aTimeStampInAnObjectDoesNotTellCallsApart() {
    assertThat(outlineOfHolder(NOW)).isEqualTo(outlineOfHolder(AbstractValue.opaque()));
  }

  @Test
  void aTimeStampAsAnArgumentDoes() {
    assertThat(ValueEquivalence.outline(NOW, state))
        .isNotEqualTo(ValueEquivalence.outline(AbstractValue.opaque(), state));
  }
}
