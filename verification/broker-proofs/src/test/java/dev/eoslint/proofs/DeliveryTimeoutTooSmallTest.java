package dev.eoslint.proofs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.eoslint.proofs.programs.deliverytimeouttoosmall.Repaired;
import dev.eoslint.proofs.programs.deliverytimeouttoosmall.Wrong;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.config.ConfigException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(BrokerExtension.class)
@Tag("slow")
final class DeliveryTimeoutTooSmallTest {

  static final Proof PROOF = new Proof("delivery-timeout-too-small", Wrong.class, Repaired.class);

  @Test
  void theProducerIsNotMade(Broker broker) throws ExecutionException, InterruptedException {
    Topic topic = broker.createTopic("delivery-timeout-too-small");
    Throwable refusal =
        catchThrowable(() -> Wrong.write(broker.bootstrapServers(), topic.name(), "v1"));
    Repaired.write(broker.bootstrapServers(), topic.name(), "v2");

    assertThat(refusal)
        .isInstanceOf(KafkaException.class)
        .hasCauseInstanceOf(ConfigException.class);
    assertThat(topic.committed()).containsExactly("v2");
    PROOF.observed(
        "the producer's constructor threw a `%s`, caused by a `%s`"
            .formatted(Text.of(refusal), Text.ofCause(refusal)),
        "the producer started and wrote its records");
  }
}
