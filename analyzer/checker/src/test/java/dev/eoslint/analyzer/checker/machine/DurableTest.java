package dev.eoslint.analyzer.checker.machine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.eoslint.analyzer.checker.program.Step;
import dev.eoslint.analyzer.model.Site;
import java.util.AbstractMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** The search compares the states of each run, which must not cost a walk over all their rows. */
final class DurableTest {
  private static final Durable.Key SACKS = new Durable.Key("sacks", 0);
  private static final Durable.Key BAGS = new Durable.Key("bags", 0);

  private static Durable.Row row(Step.Change change) {
    return new Durable.Row(change, 0, Set.of(), Map.of(), Site.startOf("Mill.java"), Set.of());
  }

  @Test
  void writeThatChangesNothingKeepsTheState() {
    Durable state = Durable.EMPTY.writing(SACKS, row(Step.Change.PUT));

    assertThat(state.writing(SACKS, row(Step.Change.PUT))).isSameAs(state);
  }

  @Test
  void sameRowsAreEqualHoweverTheyCameAbout() {
    Durable written =
        Durable.EMPTY
            .writing(SACKS, row(Step.Change.PUT))
            .writing(BAGS, row(Step.Change.PUT))
            .writing(SACKS, row(Step.Change.DELETE));
    Durable copied =
        new Durable(written.committed(), written.stored(), new HashMap<>(written.rows()));

    assertThat(written).isEqualTo(copied).hasSameHashCodeAs(copied);
    assertThat(written.without(0)).isEqualTo(Durable.EMPTY);
  }

  @Test
  void statesWithOtherRowsDifferWithoutALookAtThem() {
    Durable state = Durable.EMPTY.writing(SACKS, row(Step.Change.PUT));
    Map<Durable.Key, Durable.Row> unreadable =
        new AbstractMap<>() {
          @Override
          public Set<Entry<Durable.Key, Durable.Row>> entrySet() {
            throw new AssertionError("The rows were read.");
          }
        };
    Durable other = new Durable(state.rowsHash() + 1, List.of(0, 0), List.of(-1, -1), unreadable);

    assertThat(List.of(state).indexOf(other)).isNegative();
  }
}
