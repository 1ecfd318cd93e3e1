package dev.eoslint.proofs;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class SupportProofTest {

  @Test
  @Tag("slow")
  void brokerInAChildJvmKeepsRecords() {
    try (ChildBroker broker = ChildBroker.start()) {
      Topic topic = broker.createTopic("orders");
      topic.write("a", "b");

      assertThat(topic.committed()).containsExactly("a", "b");
      assertThat(broker.group("readers").offset(topic)).isZero();
    }
  }

  @Test
  void sampleIsLintedInAChildJvm(@TempDir Path folder) {
    Sample sample =
        new Sample(folder)
            .withFile(
                "producer.properties",
                """
                bootstrap.servers=kafka:9092
                key.serializer=org.apache.kafka.common.serialization.StringSerializer
                acks=1
                enable.idempotence=true
                """);

    assertThat(sample.brokenRules()).containsExactly("idempotence-config-conflict");
  }
}
