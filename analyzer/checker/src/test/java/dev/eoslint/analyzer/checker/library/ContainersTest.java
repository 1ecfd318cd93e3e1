package dev.eoslint.analyzer.checker.library;

import static dev.eoslint.analyzer.checker.library.FakeHost.FIRST;
import static dev.eoslint.analyzer.checker.library.FakeHost.SECOND;
import static dev.eoslint.analyzer.checker.library.FakeHost.THIRD;
import static dev.eoslint.analyzer.checker.library.FakeHost.function;
import static org.assertj.core.api.Assertions.assertThat;

import dev.eoslint.analyzer.checker.value.Data;
import dev.eoslint.analyzer.checker.value.Val;
import dev.eoslint.analyzer.checker.value.Val.Num;
import dev.eoslint.analyzer.checker.value.Val.Offset;
import dev.eoslint.analyzer.checker.value.Val.Partition;
import java.util.List;
import org.junit.jupiter.api.Test;

class ContainersTest {
  private final FakeHost host = new FakeHost();

  @Test
  void setReportsWhatItStoresAndFinds() {
    Val set = host.of("HashSet", "<init>");
    assertThat(host.on(set, "add", FIRST)).isEqualTo(Val.TRUE);
    assertThat(host.on(set, "add", FIRST)).isEqualTo(Val.FALSE);
    assertThat(host.events).containsExactly("stores", "finds");
  }

  @Test
  void clearingHeadOfSortedMapRemovesFromIt() {
    Val map = host.of("TreeMap", "<init>");
    host.on(map, "put", new Offset(11), THIRD);
    host.on(map, "put", new Offset(10), FIRST);
    assertThat(host.on(map, "firstKey")).isEqualTo(new Offset(10));
    host.on(host.on(map, "headMap", new Offset(11)), "clear");
    assertThat(host.elements(host.on(map, "values"))).containsExactly(THIRD);
  }

  @Test
  void streamGroupsByPartition() {
    Val collector =
        host.of(
            "Collectors",
            "groupingBy",
            function(arguments -> host.on(arguments.get(0), "partition")));
    Val groups =
        host.on(
            host.on(Values.list(List.of(FIRST, SECOND, THIRD)), "stream"), "collect", collector);
    assertThat(host.elements(host.on(groups, "get", new Partition(0))))
        .containsExactly(FIRST, THIRD);
  }

  @Test
  void indexOutOfRangeGivesData() {
    assertThat(host.on(Values.list(List.of()), "get", Num.constant(3))).isInstanceOf(Data.class);
  }
}
