package dev.eoslint.proofs;

import static org.assertj.core.api.Assertions.assertThat;

import dev.eoslint.proofs.programs.offsetsassumedcontiguous.Repaired;
import dev.eoslint.proofs.programs.offsetsassumedcontiguous.Wrong;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(BrokerExtension.class)
@Tag("slow")
final class OffsetsAssumedContiguousTest {

  static final Proof PROOF = new Proof("offsets-assumed-contiguous", Wrong.class, Repaired.class);

  @Test
  void readersHangAtOffsetsWithoutARecord(Broker broker) {
    Topic tides = broker.createTopic(Wrong.TIDES);
    try (Wrong program = new Wrong(broker.bootstrapServers(), "wrong")) {
      fill(tides, program::publish);
      List<String> loaded = new ArrayList<>();
      List<String> followed = new ArrayList<>();

      assertThat(program.load(loaded, forTwentyPollsAfter("t3", loaded))).isFalse();
      program.follow(followed, forTwentyPollsAfter("t1", followed));

      assertThat(loaded).containsExactly("t1", "t3");
      assertThat(followed).containsExactly("t1");
    }
    Topic checked = broker.createTopic(Repaired.TIDES);
    try (Repaired program = new Repaired(broker.bootstrapServers(), "repaired")) {
      fill(checked, program::publish);
      List<String> loaded = new ArrayList<>();
      List<String> followed = new ArrayList<>();

      assertThat(program.load(loaded, Until.notYet("the load ends", () -> false))).isTrue();
      program.follow(followed, Until.notYet("t3 is read", () -> followed.contains("t3")));

      assertThat(loaded).containsExactly("t1", "t3");
      assertThat(followed).containsExactly("t1", "t3");
    }
    PROOF.observed(
        "a topic held two committed transactions and an aborted one; a reader that waited for a record at its end never finished, and one with a seek before each poll never got past the first",
        "both read all committed records");
  }

  private static void fill(Topic topic, Consumer<List<String>> publish) {
    publish.accept(List.of("t1"));
    topic.writeAndAbort("t2");
    publish.accept(List.of("t3"));
    assertThat(topic.committed()).containsExactly("t1", "t3");
  }

  private static BooleanSupplier forTwentyPollsAfter(String value, List<String> read) {
    AtomicInteger polls = new AtomicInteger();
    return Until.notYet(
        value + " is read", () -> read.contains(value) && polls.incrementAndGet() > 20);
  }
}
