package dev.eoslint.analyzer.checker.machine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.eoslint.analyzer.checker.library.Values;
import dev.eoslint.analyzer.checker.value.Data;
import dev.eoslint.analyzer.checker.value.Val;
import java.util.List;
import org.junit.jupiter.api.Test;

class RowOperandsTest {
  private static final Val FIRST = new Val.Rec(0, 0, 0);
  private static final Val SECOND = new Val.Rec(1, 0, 1);
  private static final Data BOTH = Data.of("batch", FIRST, SECOND);

  @Test
  void batchOfDifferentRecordsIsOneRound() {
    assertThat(RowOperands.rounds(BOTH, List.of(List.of(FIRST), List.of(SECOND))))
        .containsExactly(0b11);
  }

  @Test
  void recordThatABatchHoldsTwiceIsWrittenAgain() {
    assertThat(RowOperands.rounds(BOTH, List.of(List.of(FIRST), List.of(SECOND), List.of(SECOND))))
        .containsExactly(0b11, 0b10);
  }

  @Test
  void operandIsFoundInsideAnArray() {
    List<Val> row = List.of(FIRST, Values.list(List.<Val>of(new Val.Offset(7))));

    assertThat(RowOperands.among(row, Val.Offset.class)).contains(new Val.Offset(7));
    assertThat(RowOperands.among(row, Val.Partition.class)).isEmpty();
  }
}
