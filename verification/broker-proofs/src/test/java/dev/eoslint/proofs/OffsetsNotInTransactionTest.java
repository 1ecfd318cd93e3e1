package dev.eoslint.proofs;

import static org.assertj.core.api.Assertions.assertThat;

import dev.eoslint.proofs.programs.offsetsnotintransaction.Repaired;
import dev.eoslint.proofs.programs.offsetsnotintransaction.Wrong;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(BrokerExtension.class)
@Tag("slow")
final class OffsetsNotInTransactionTest {

  static final Proof PROOF = new Proof("offsets-not-in-transaction", Wrong.class, Repaired.class);

  private static final Run WRONG = Run.relaying(Wrong::new, program -> program::relay);
  private static final Run REPAIRED = Run.relaying(Repaired::new, program -> program::relay);

  @Test
  void aRestartReadsEverythingAgain(Broker broker) {
    List<String> doubled =
        Stage.of(broker, "offsets-not-in-transaction.wrong").finishAndRestart(WRONG);
    List<String> once =
        Stage.of(broker, "offsets-not-in-transaction.repaired").finishAndRestart(REPAIRED);

    assertThat(doubled).containsExactly("o1", "o2", "o1", "o2", "o3");
    assertThat(once).containsExactly("o1", "o2", "o3");
    PROOF.observed(
        "an application forwarded two records and, after a restart, forwarded both again",
        "each record was written once");
  }
}
