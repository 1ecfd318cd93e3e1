package dev.eoslint.proofs;

import static org.assertj.core.api.Assertions.assertThat;

import dev.eoslint.proofs.programs.misspelledguaranteekey.Repaired;
import dev.eoslint.proofs.programs.misspelledguaranteekey.Wrong;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(BrokerExtension.class)
@Tag("slow")
final class MisspelledGuaranteeKeyTest {

  static final Proof PROOF = new Proof("misspelled-guarantee-key", Wrong.class, Repaired.class);

  @Test
  void theDefaultStays(Broker broker) {
    Topic topic = broker.createTopic("misspelled-guarantee-key");
    topic.writeAndAbort("a1");
    topic.write("c1");
    List<String> wrong =
        Wrong.follow(
            broker.bootstrapServers(), "misspelled-guarantee-key.wrong", topic.name(), "c1");
    List<String> repaired =
        Repaired.follow(
            broker.bootstrapServers(), "misspelled-guarantee-key.repaired", topic.name(), "c1");

    assertThat(wrong).containsExactly("a1", "c1");
    assertThat(repaired).containsExactly("c1");
    PROOF.observed(
        "the topic held one aborted and one committed record, and a consumer with `isolation_level=read_committed` read both",
        "it read only the committed record");
  }
}
