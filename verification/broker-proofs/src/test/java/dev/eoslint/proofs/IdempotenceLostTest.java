package dev.eoslint.proofs;

import static org.assertj.core.api.Assertions.assertThat;

import dev.eoslint.proofs.programs.idempotencelost.Repaired;
import dev.eoslint.proofs.programs.idempotencelost.Wrong;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(BrokerExtension.class)
@Tag("slow")
final class IdempotenceLostTest {

  static final Proof PROOF = new Proof("idempotence-lost", Wrong.class, Repaired.class);

  @Test
  void theRecordIsWrittenTwice(Broker broker) {
    LostAnswer lost = new LostAnswer(broker);
    List<String> doubled;
    try (Wrong program = new Wrong(broker.line().bootstrapServers())) {
      doubled = lost.to(broker.createTopic("idempotence-lost.wrong"), program::record);
    }
    List<String> once;
    try (Repaired program = new Repaired(broker.line().bootstrapServers())) {
      once = lost.to(broker.createTopic("idempotence-lost.repaired"), program::record);
    }

    assertThat(doubled).containsExactly("r1", "r2", "r2");
    assertThat(once).containsExactly("r1", "r2");
    PROOF.observed(
        "the broker's response to a send was lost, the client retried, and the record was written twice",
        "the record was written once");
  }
}
