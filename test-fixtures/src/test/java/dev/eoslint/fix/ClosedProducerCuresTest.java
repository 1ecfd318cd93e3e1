package dev.eoslint.fix;

import static dev.eoslint.fix.FixProject.RELAY;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Where a close discards the transaction, the finding names no abort and advises to stop. */
final class ClosedProducerCuresTest {
  private static final String RULE = "abort-without-rewind";

  @ParameterizedTest
  @ValueSource(
      strings = {
        "throw e;",
        "for (var p : records.partitions()) consumer.seek(p, records.records(p).get(0).offset());"
      })
  void loopMustStopAfterTheClose(String afterAbort, @TempDir Path root) throws IOException {
    FixProject project =
        new FixProject(root)
            .relay(FixProject.COMPLETE)
            .replace(
                RELAY,
                "producer.beginTransaction();",
                "if (records.isEmpty()) continue; try { producer.beginTransaction();")
            .replace(
                RELAY,
                "producer.commitTransaction();",
                """
                  producer.commitTransaction();
                } catch (org.apache.kafka.common.errors.ProducerFencedException e) {
                  producer.close();
                } catch (org.apache.kafka.common.KafkaException e) {
                  producer.abortTransaction();
                  %s
                }
                consumer.commitSync();
                """
                    .formatted(afterAbort));

    assertThat(project.defaultFindings())
        .filteredOn(finding -> finding.rule().equals(RULE))
        .singleElement()
        .satisfies(finding -> {
          assertThat(finding.message()).doesNotContain("abortTransaction", "this abort");
          assertThat(finding.fix()).contains("After closing the producer", "stop");
        });

    project.replace(RELAY, "producer.close();", "producer.close(); throw e;");

    assertThat(project.failing()).doesNotContain(RULE);
  }
}
