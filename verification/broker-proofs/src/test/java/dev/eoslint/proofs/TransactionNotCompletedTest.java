package dev.eoslint.proofs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.eoslint.proofs.programs.transactionnotcompleted.Repaired;
import dev.eoslint.proofs.programs.transactionnotcompleted.Wrong;
import java.util.List;
import org.apache.kafka.common.IsolationLevel;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(BrokerExtension.class)
@Tag("slow")
final class TransactionNotCompletedTest {

  static final Proof PROOF = new Proof("transaction-not-completed", Wrong.class, Repaired.class);

  @Test
  void readersStandStill(Broker broker) {
    Topic stuck = broker.createTopic("transaction-not-completed.wrong");
    List<String> seen;
    Throwable next;
    try (Wrong program = new Wrong(broker.bootstrapServers(), "transaction-not-completed.wrong")) {
      assertThat(program.place(stuck.name(), "o1", List.of())).isFalse();
      Until.holds("o1 is written", () -> stuck.end() == 1);
      stuck.write("n1");
      seen = stuck.values(IsolationLevel.READ_COMMITTED);
      next = catchThrowable(() -> program.place(stuck.name(), "o2", List.of("i1")));
    }
    Topic moving = broker.createTopic("transaction-not-completed.repaired");
    List<String> seenWithRepair;
    try (Repaired program =
        new Repaired(broker.bootstrapServers(), "transaction-not-completed.repaired")) {
      assertThat(program.place(moving.name(), "o1", List.of())).isFalse();
      moving.write("n1");
      assertThat(program.place(moving.name(), "o2", List.of("i1"))).isTrue();
      seenWithRepair = moving.committed();
    }

    assertThat(seen).isEmpty();
    assertThat(next).isInstanceOf(IllegalStateException.class);
    assertThat(seenWithRepair).containsExactly("n1", "o2", "i1");
    PROOF.observed(
        "a transaction was left open, and another producer then wrote a record; a `read_committed` consumer was blocked and received %d of the 2 records, and the next `beginTransaction` threw an `%s`"
            .formatted(seen.size(), Text.of(next)),
        "the consumer received the other producer's record, and the next transaction committed");
  }
}
