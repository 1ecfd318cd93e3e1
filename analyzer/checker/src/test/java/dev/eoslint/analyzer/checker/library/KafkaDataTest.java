package dev.eoslint.analyzer.checker.library;

import static dev.eoslint.analyzer.checker.library.FakeHost.FIRST;
import static dev.eoslint.analyzer.checker.library.FakeHost.SECOND;
import static dev.eoslint.analyzer.checker.library.FakeHost.THIRD;
import static org.assertj.core.api.Assertions.assertThat;

import dev.eoslint.analyzer.checker.value.Data;
import dev.eoslint.analyzer.checker.value.Val;
import dev.eoslint.analyzer.checker.value.Val.Num;
import dev.eoslint.analyzer.checker.value.Val.Offset;
import dev.eoslint.analyzer.checker.value.Val.Partition;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class KafkaDataTest {
  private final FakeHost host = new FakeHost();

  @Test
  void batchKnowsItsPartitionsAndNextOffsets() {
    Val batch = Values.polled(List.of(FIRST, SECOND, THIRD));
    assertThat(host.elements(host.on(batch, "records", new Partition(0))))
        .containsExactly(FIRST, THIRD);
    assertThat(Values.entries(host.on(batch, "nextOffsets")))
        .contains(Map.of(new Partition(0), new Offset(12), new Partition(1), new Offset(21)));
  }

  @Test
  void offsetsStayExactUnlessMadeOfData() {
    assertThat(host.of("Math", "max", Num.constant(-1), host.on(FIRST, "offset")))
        .isEqualTo(new Offset(10));
    assertThat(
            ((Data) host.of("OffsetAndMetadata", "<init>", Data.named("stored"))).is(Data.OPAQUE))
        .isTrue();
  }
}
