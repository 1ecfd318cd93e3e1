package dev.eoslint.proofs;

import static org.assertj.core.api.Assertions.assertThat;

import dev.eoslint.proofs.programs.errorswallowedintransaction.Repaired;
import dev.eoslint.proofs.programs.errorswallowedintransaction.Wrong;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.apache.kafka.common.errors.SerializationException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(BrokerExtension.class)
@Tag("slow")
final class ErrorSwallowedInTransactionTest {

  static final Proof PROOF =
      new Proof("error-swallowed-in-transaction", Wrong.class, Repaired.class);

  private static final Run WRONG =
      Run.relaying(
          (brokers, group) -> new Wrong(brokers, group, ErrorSwallowedInTransactionTest::serialize),
          program -> program::relay);
  private static final Run REPAIRED =
      Run.relaying(
          (brokers, group) ->
              new Repaired(brokers, group, ErrorSwallowedInTransactionTest::serialize),
          program -> program::relay);

  @Test
  void aRecordThatCannotBeWrittenIsLost(Broker broker) {
    Stage wrong = Stage.of(broker, "error-swallowed-in-transaction.wrong", "o1", "o2", "o3");
    WRONG.on(wrong, Conversion.flawless(), wrong.before(3));
    Stage repaired = Stage.of(broker, "error-swallowed-in-transaction.repaired", "o1", "o2", "o3");
    Topic unreadable = broker.createTopic(repaired.output().name() + ".unreadable");
    REPAIRED.on(repaired, Conversion.flawless(), repaired.before(3));

    List<String> lossy = wrong.output().committed();
    List<String> letters = unreadable.committed();
    assertThat(lossy).containsExactly("o1", "o3");
    assertThat(letters).containsExactly("offset 1");
    assertThat(repaired.output().committed()).containsExactly("o1", "o3");
    PROOF.observed(
        "the second of three records caused a `SerializationException`; the transaction committed without it, and the group's offset moved on to %d"
            .formatted(wrong.group().offset(wrong.input())),
        "the failed record was noted in a dead-letter topic, and the other two reached the output");
  }

  private static byte[] serialize(String topic, String value) {
    if (value.equals("o2")) {
      throw new SerializationException(value);
    }
    return value.getBytes(StandardCharsets.UTF_8);
  }
}
