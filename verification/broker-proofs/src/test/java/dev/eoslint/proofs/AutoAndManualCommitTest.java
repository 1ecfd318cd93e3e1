package dev.eoslint.proofs;

import static org.assertj.core.api.Assertions.assertThat;

import dev.eoslint.proofs.programs.autoandmanualcommit.Repaired;
import dev.eoslint.proofs.programs.autoandmanualcommit.Wrong;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(BrokerExtension.class)
@Tag("slow")
final class AutoAndManualCommitTest {

  static final Proof PROOF = new Proof("auto-and-manual-commit", Wrong.class, Repaired.class);

  private static final Run WRONG = Run.working(Wrong::new, program -> program::work);
  private static final Run REPAIRED = Run.working(Repaired::new, program -> program::work);

  @Test
  void theCloseOfTheConsumerCommitsRecordsThatFailed(Broker broker) {
    List<String> lossy = Stage.of(broker, "auto-and-manual-commit.wrong").failAndRestart(WRONG);
    List<String> complete =
        Stage.of(broker, "auto-and-manual-commit.repaired").failAndRestart(REPAIRED);

    assertThat(lossy).containsExactly("o1", "o4");
    assertThat(complete).containsExactly("o1", "o1", "o2", "o3", "o4");
    PROOF.observed(
        "a loop read three records and failed at the second, before its own commit, but `close` committed all three; after a restart, the second and third were skipped",
        "none was lost, and the first was processed twice");
  }
}
