package dev.eoslint.proofs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.eoslint.proofs.programs.transactionalproducerconfigconflict.Repaired;
import dev.eoslint.proofs.programs.transactionalproducerconfigconflict.Wrong;
import org.apache.kafka.common.config.ConfigException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(BrokerExtension.class)
@Tag("slow")
final class TransactionalProducerConfigConflictTest {

  static final Proof PROOF =
      new Proof("transactional-producer-config-conflict", Wrong.class, Repaired.class);

  @Test
  void theProducerIsNotMade(Broker broker) {
    Topic topic = broker.createTopic("transactional-producer-config-conflict");
    Throwable refusal =
        catchThrowable(() ->
            Wrong.write(
                broker.bootstrapServers(),
                "transactional-producer-config-conflict.wrong",
                topic.name(),
                "v1"));
    Repaired.write(
        broker.bootstrapServers(),
        "transactional-producer-config-conflict.repaired",
        topic.name(),
        "v2");

    assertThat(refusal).isInstanceOf(ConfigException.class);
    assertThat(topic.committed()).containsExactly("v2", "copy of v2");
    PROOF.observed(
        "the producer's constructor threw a `%s`".formatted(Text.of(refusal)),
        "the producer started and wrote its records");
  }
}
