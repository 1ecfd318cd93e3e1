package dev.eoslint.proofs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.eoslint.proofs.programs.inittransactionsrepeated.Repaired;
import dev.eoslint.proofs.programs.inittransactionsrepeated.Wrong;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(BrokerExtension.class)
@Tag("slow")
final class InitTransactionsRepeatedTest {

  static final Proof PROOF = new Proof("init-transactions-repeated", Wrong.class, Repaired.class);

  @Test
  void theSecondBatchIsRefused(Broker broker) {
    List<List<String>> batches = List.of(List.of("o1"), List.of("o2"));
    Topic broken = broker.createTopic("init-transactions-repeated.wrong");
    Throwable refusal;
    try (Wrong program = new Wrong(broker.bootstrapServers(), "init-transactions-repeated.wrong")) {
      refusal = catchThrowable(() -> program.publish(broken.name(), batches));
    }
    Topic complete = broker.createTopic("init-transactions-repeated.repaired");
    try (Repaired program =
        new Repaired(broker.bootstrapServers(), "init-transactions-repeated.repaired")) {
      program.publish(complete.name(), batches);
    }

    assertThat(refusal).isInstanceOf(IllegalStateException.class);
    assertThat(broken.committed()).containsExactly("o1");
    assertThat(complete.committed()).containsExactly("o1", "o2");
    PROOF.observed(
        "the second of two batches failed with an `%s` and was not written"
            .formatted(Text.of(refusal)),
        "both batches were written");
  }
}
