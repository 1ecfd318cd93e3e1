package dev.eoslint.proofs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.eoslint.proofs.programs.opentransactionabandoned.Repaired;
import dev.eoslint.proofs.programs.opentransactionabandoned.Wrong;
import java.util.List;
import org.apache.kafka.common.IsolationLevel;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(BrokerExtension.class)
@Tag("slow")
final class OpenTransactionAbandonedTest {

  static final Proof PROOF = new Proof("open-transaction-abandoned", Wrong.class, Repaired.class);

  @Test
  void readersStandStill(Broker broker) {
    Topic stuck = broker.createTopic("open-transaction-abandoned.wrong");
    Wrong wrong = new Wrong(broker.bootstrapServers(), "open-transaction-abandoned.wrong");
    assertThatThrownBy(() -> wrong.place(stuck.name(), items(stuck)))
        .isInstanceOf(IllegalArgumentException.class);
    stuck.write("n1");
    Topic moving = broker.createTopic("open-transaction-abandoned.repaired");
    Repaired repaired =
        new Repaired(broker.bootstrapServers(), "open-transaction-abandoned.repaired");
    assertThatThrownBy(() -> repaired.place(moving.name(), items(moving)))
        .isInstanceOf(IllegalArgumentException.class);
    moving.write("n1");

    List<String> seen = stuck.values(IsolationLevel.READ_COMMITTED);
    assertThat(seen).isEmpty();
    assertThat(moving.committed()).containsExactly("n1");
    PROOF.observed(
        "an application failed during a transaction and closed its producer, and another producer then wrote a record; a `read_committed` consumer was blocked and received %d of the %d records"
            .formatted(seen.size(), stuck.values(IsolationLevel.READ_UNCOMMITTED).size()),
        "`close` aborted the transaction, and the consumer received the other producer's record");
  }

  /** Items of which the first is written when the second one makes the program fail. */
  private static Iterable<String> items(Topic topic) {
    return Conversion.lazily(
        Conversion.meeting(
            "i2",
            () -> {
              Until.holds("i1 is written", () -> topic.end() == 1);
              throw new IllegalArgumentException("There is no i2.");
            }),
        "i1",
        "i2");
  }
}
