package dev.eoslint.keytable;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

/** An ordinary build fetches a few releases and checks those; {@code -Dfull} checks all. */
final class CommittedExceptionTableTest {

  @Test
  void theCommittedTableHasWhatTheClientsThrow() throws Exception {
    List<String> committed =
        Files.readAllLines(Path.of(System.getProperty("key-table.exceptions")));
    List<String> thrown =
        ExceptionTable.render(Path.of(System.getProperty("key-table.libraries"))).lines().toList();

    assertThat(thrown)
        .contains(
            "commitTransaction\torg.apache.kafka.common.errors.TransactionAbortableException\tabortable",
            "commitTransaction\torg.apache.kafka.common.errors.ProducerFencedException\tfatal");
    assertThat(committed)
        .as("mvn -f verification/key-table verify -Dkey-table.update writes it anew")
        .containsAll(thrown);
    if (!Boolean.getBoolean("key-table.skip-history")) {
      assertThat(committed).isEqualTo(thrown);
    }
  }
}
