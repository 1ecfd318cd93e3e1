package dev.eoslint.analyzer.knowledge.library;

import static org.assertj.core.api.Assertions.assertThat;

import dev.eoslint.analyzer.checker.program.Step;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class ApiTablesTest {
  @Test
  void valueOfAPairKeepsItsSpaces() {
    assertThat(ApiTables.pairs("mybatis-plus-comparisons"))
        .containsEntry("isNotNull", "IS NOT NULL");
  }

  @Test
  void packageCanHaveSeveralRows() {
    assertThat(ApiTables.types("streams-builders"))
        .contains(
            "org.apache.kafka.streams.kstream.KStream",
            "org.apache.kafka.streams.kstream.TimeWindowedKStream");
  }

  @Test
  void everyStepIsOneOfTheChecker() {
    List<String> steps = Stream.of(Step.Client.values()).map(Step.Client::name).toList();

    assertThat(ApiTables.pairs("consumer-steps").values()).isNotEmpty().isSubsetOf(steps);
    assertThat(ApiTables.pairs("producer-steps").values()).isNotEmpty().isSubsetOf(steps);
  }
}
