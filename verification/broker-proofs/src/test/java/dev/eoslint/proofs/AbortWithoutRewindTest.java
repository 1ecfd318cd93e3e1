package dev.eoslint.proofs;

import static org.assertj.core.api.Assertions.assertThat;

import dev.eoslint.proofs.programs.abortwithoutrewind.Repaired;
import dev.eoslint.proofs.programs.abortwithoutrewind.Wrong;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(BrokerExtension.class)
@Tag("slow")
final class AbortWithoutRewindTest {

  static final Proof PROOF = new Proof("abort-without-rewind", Wrong.class, Repaired.class);

  private static final Run WRONG = Run.relaying(Wrong::new, program -> program::relay);
  private static final Run REPAIRED = Run.relaying(Repaired::new, program -> program::relay);

  private static final String[] ORDERS = {"o1", "o2", "o3", "o4", "o5", "o6"};

  @Test
  void theBatchOfTheAbortedTransactionIsLost(Broker broker) {
    Stage wrong = Stage.of(broker, "abort-without-rewind.wrong", ORDERS);
    WRONG.on(wrong, Conversion.failingOnceAt("o3"), wrong.before(ORDERS.length));
    Stage repaired = Stage.of(broker, "abort-without-rewind.repaired", ORDERS);
    REPAIRED.on(repaired, Conversion.failingOnceAt("o3"), repaired.before(ORDERS.length));

    List<String> lossy = wrong.output().committed();
    List<String> complete = repaired.output().committed();
    assertThat(lossy).containsExactly("o1", "o2", "o5", "o6");
    assertThat(complete).containsExactly(ORDERS);
    PROOF.observed(
        "six records were read in batches of two, and one transaction was aborted; its two records never reached the output, although the group's offset moved on to %d"
            .formatted(wrong.group().offset(wrong.input())),
        "all six reached the output");
  }
}
