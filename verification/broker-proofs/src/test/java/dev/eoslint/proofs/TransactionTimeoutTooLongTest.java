package dev.eoslint.proofs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.eoslint.proofs.programs.transactiontimeouttoolong.Repaired;
import dev.eoslint.proofs.programs.transactiontimeouttoolong.Wrong;
import java.time.Duration;
import java.util.List;
import org.apache.kafka.common.IsolationLevel;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(BrokerExtension.class)
@Tag("slow")
final class TransactionTimeoutTooLongTest {

  static final Proof PROOF = new Proof("transaction-timeout-too-long", Wrong.class, Repaired.class);

  @Test
  void readersStandStill(Broker broker) {
    Topic stuck = broker.createTopic("transaction-timeout-too-long.wrong");
    Wrong wrong = new Wrong(broker.bootstrapServers(), "transaction-timeout-too-long.wrong");
    assertThatThrownBy(() -> wrong.record(stuck.name(), readings(stuck, wrong::crash)))
        .isInstanceOf(IllegalStateException.class);
    stuck.write("n1");
    Topic moving = broker.createTopic("transaction-timeout-too-long.repaired");
    Repaired repaired =
        new Repaired(broker.bootstrapServers(), "transaction-timeout-too-long.repaired");
    assertThatThrownBy(() -> repaired.record(moving.name(), readings(moving, repaired::crash)))
        .isInstanceOf(IllegalStateException.class);
    moving.write("n1");
    Until.holds("the transaction has timed out", () -> moving.stableEnd() == moving.end());

    List<String> seen = stuck.values(IsolationLevel.READ_COMMITTED);
    List<String> seenWithRepair = moving.committed();
    Duration wait = broker.transactionTimeout("meter-readings-transaction-timeout-too-long.wrong");
    assertThat(seen).isEmpty();
    assertThat(seenWithRepair).containsExactly("n1");
    assertThat(wait).isEqualTo(Duration.ofMinutes(15));
    PROOF.observed(
        "a producer crashed during a transaction, and another record followed; a `read_committed` consumer was blocked and received %d records, with the abort not due for %d ms"
            .formatted(seen.size(), wait.toMillis()),
        "with `transaction.timeout.ms=2000`, the coordinator aborted the transaction, and the consumer received the record that followed");
  }

  /** Readings of which the first is written when the program crashes at the second. */
  private static Iterable<String> readings(Topic topic, Runnable crash) {
    return Conversion.lazily(
        Conversion.meeting(
            "m2",
            () -> {
              Until.holds("m1 is written", () -> topic.end() == 1);
              crash.run();
            }),
        "m1",
        "m2");
  }
}
