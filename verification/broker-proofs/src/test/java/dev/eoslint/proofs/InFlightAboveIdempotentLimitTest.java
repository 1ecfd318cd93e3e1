package dev.eoslint.proofs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.eoslint.proofs.programs.inflightaboveidempotentlimit.Repaired;
import dev.eoslint.proofs.programs.inflightaboveidempotentlimit.Wrong;
import java.util.List;
import org.apache.kafka.common.config.ConfigException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(BrokerExtension.class)
@Tag("slow")
final class InFlightAboveIdempotentLimitTest {

  static final Proof PROOF =
      new Proof("in-flight-above-idempotent-limit", Wrong.class, Repaired.class);

  @Test
  void theProducerIsNotMade(Broker broker) {
    Topic topic = broker.createTopic("in-flight-above-idempotent-limit");
    Throwable refusal = catchThrowable(() -> new Wrong(broker.bootstrapServers()).close());
    try (Repaired program = new Repaired(broker.bootstrapServers())) {
      program.record(topic.name(), "v1");
    }

    assertThat(refusal).isInstanceOf(ConfigException.class);
    assertThat(topic.committed()).containsExactly("v1");
    PROOF.observed(
        "the producer's constructor threw a `%s`".formatted(Text.of(refusal)),
        "the producer started and wrote its records");
  }

  @Test
  void theRecordIsWrittenTwiceByOldClients(Broker broker) {
    Clients clients = Clients.of39();
    LostAnswer lost = new LostAnswer(broker);
    List<String> doubled = lost.to("in-flight-above-idempotent-limit.wrong", clients, Wrong.class);
    List<String> once =
        lost.to("in-flight-above-idempotent-limit.repaired", clients, Repaired.class);

    assertThat(doubled).containsExactly("r1", "r2", "r2");
    assertThat(once).containsExactly("r1", "r2");
    PROOF.observedWith(
        clients,
        "the producer started with idempotence off; the broker's response to a send was lost, the client retried, and the record was written twice",
        "the record was written once");
  }
}
