package dev.eoslint.analyzer.checker.machine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.eoslint.analyzer.checker.program.Step;
import dev.eoslint.analyzer.checker.value.Data;
import dev.eoslint.analyzer.checker.value.Val;
import dev.eoslint.analyzer.model.Site;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class LookupsTest {
  private static final Data RECORD = Data.of("record", new Val.Rec(0, 0, 0));
  private static final Data ID = Data.select(RECORD, "id");
  private static final Data CUSTOMER = Data.select(RECORD, "customer");

  @Test
  void rowIsFoundOnlyByThePartThatItHolds() {
    assertThat(Lookups.matches(ID, rowOf(ID))).isTrue();
    assertThat(Lookups.matches(CUSTOMER, rowOf(ID))).isFalse();
  }

  @Test
  void prefixMakesAnotherKey() {
    Data prefixed = ID.with(Data.AFFIXED);

    assertThat(Lookups.matches(prefixed, rowOf(ID))).isFalse();
    assertThat(Lookups.matches(prefixed, rowOf(prefixed))).isTrue();
  }

  @Test
  void furtherPrefixMakesAnotherKey() {
    Data paid = joined("pay-", ID);

    assertThat(Lookups.matches(paid, rowOf(joined("done-", paid)))).isFalse();
    assertThat(Lookups.matches(joined("done-pay-", ID), rowOf(joined("done-", paid)))).isTrue();
  }

  @Test
  void textOfAStatementIsNoPrefix() {
    Data query = joined("SELECT 1 FROM inbox WHERE id = ", ID);

    assertThat(Lookups.matches(query, rowOf(joined("INSERT INTO inbox SELECT ", ID)))).isTrue();
  }

  private static Data joined(String prefix, Data rest) {
    return Operators.symbolic("+", new Val.Literal(prefix), rest);
  }

  @Test
  void rowOfAWholeRecordOrOfSeveralPartsMayHoldAnyKey() {
    assertThat(Lookups.matches(ID, rowOf(RECORD))).isTrue();
    assertThat(Lookups.matches(ID, rowOf(ID.and(CUSTOMER)))).isTrue();
  }

  private static Durable.Row rowOf(Data written) {
    return new Durable.Row(
        Step.Change.PUT,
        written.fields(),
        Affixes.of(written),
        Map.of(),
        new Site("Inbox.java", 1, 1, 1, 1),
        Set.of());
  }
}
