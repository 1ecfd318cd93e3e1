package dev.eoslint.fix;

import static dev.eoslint.fix.FixProject.RELAY;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A copier between two clusters passes only if it commits offsets after its transaction. */
final class TwoClusterCuresTest {
  private static final String COMMIT = "producer.commitTransaction();";
  private static final String IN_ORDER = COMMIT + " consumer.commitSync();";
  private static final String OTHER_CLUSTER = FixProject.COMPLETE.replace("kafka:", "legacy:");

  private FixProject project;

  @BeforeEach
  void createProject(@TempDir Path root) {
    project = new FixProject(root);
  }

  @Test
  void commitAfterTheTransactionIsACure() throws IOException {
    copier(OTHER_CLUSTER, IN_ORDER);

    assertThat(project.failing()).isEmpty();
  }

  @Test
  void sameOrderIsNoCureOnOneCluster() throws IOException {
    copier(FixProject.COMPLETE, IN_ORDER);

    assertThat(project.failing())
        .contains("offsets-not-in-transaction", "consumer-commit-in-transactional-loop");
  }

  @Test
  void sameOrderIsNoCureWithAutoCommit() throws IOException {
    copier(OTHER_CLUSTER.replace("false", "true"), IN_ORDER);

    assertThat(project.failing()).contains("auto-commit-in-transactional-loop");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        COMMIT,
        "consumer.commitSync(); " + COMMIT,
        "try { " + COMMIT + " } finally { consumer.commitSync(); }",
        "try { "
            + COMMIT
            + " } catch (RuntimeException failed) { producer.abortTransaction(); } consumer.commitSync();"
      })
  void commitThatIsMissingOrCanComeFirstIsNoCure(String end) throws IOException {
    copier(OTHER_CLUSTER, end);

    assertThat(project.failing()).contains("offsets-not-in-transaction");
  }

  @Test
  void listenerContainerAlreadyCommitsAfterTheTransaction() throws IOException {
    project
        .listener(
            """
            @org.springframework.context.annotation.Configuration
            static class Containers {
              @org.springframework.context.annotation.Bean
              org.springframework.kafka.config.ConcurrentKafkaListenerContainerFactory<String, String> kafkaListenerContainerFactory(
                  org.springframework.kafka.core.ConsumerFactory<String, String> consumers) {
                var factory = new org.springframework.kafka.config.ConcurrentKafkaListenerContainerFactory<String, String>();
                factory.setConsumerFactory(consumers);
                return factory;
              }
            }
            """)
        .replace(
            RELAY,
            "template.send(\"invoices\", order);",
            "template.executeInTransaction(it -> it.send(\"invoices\", order));")
        .write(
            FixProject.PROPERTIES,
            """
            spring.kafka.consumer.bootstrap-servers=kafka:9092
            spring.kafka.consumer.isolation-level=read_committed
            spring.kafka.producer.bootstrap-servers=kafka:9093
            spring.kafka.producer.transaction-id-prefix=tx-${HOSTNAME}-
            """);
    assertThat(project.failing()).containsExactly("offsets-not-in-transaction");

    project.replace(FixProject.PROPERTIES, "kafka:9093", "archive:9092");
    assertThat(project.failing()).isEmpty();
  }

  private void copier(String settings, String end) throws IOException {
    project
        .relay(settings)
        .replace(
            RELAY,
            "producer.sendOffsetsToTransaction(records.nextOffsets(), consumer.groupMetadata());",
            "")
        .replace(RELAY, "while (true) {", "try (producer) { while (true) {")
        .replace(RELAY, COMMIT, end + " }");
  }
}
