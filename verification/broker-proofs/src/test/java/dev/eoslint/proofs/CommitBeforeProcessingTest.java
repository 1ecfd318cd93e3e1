package dev.eoslint.proofs;

import static org.assertj.core.api.Assertions.assertThat;

import dev.eoslint.proofs.programs.commitbeforeprocessing.Repaired;
import dev.eoslint.proofs.programs.commitbeforeprocessing.Wrong;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(BrokerExtension.class)
@Tag("slow")
final class CommitBeforeProcessingTest {

  static final Proof PROOF = new Proof("commit-before-processing", Wrong.class, Repaired.class);

  private static final Run WRONG = Run.working(Wrong::new, program -> program::work);
  private static final Run REPAIRED = Run.working(Repaired::new, program -> program::work);

  @Test
  void theRecordsAreNotReadAgain(Broker broker) {
    List<String> lossy = Stage.of(broker, "commit-before-processing.wrong").failAndRestart(WRONG);
    List<String> complete =
        Stage.of(broker, "commit-before-processing.repaired").failAndRestart(REPAIRED);

    assertThat(lossy).containsExactly("o1", "o4");
    assertThat(complete).containsExactly("o1", "o1", "o2", "o3", "o4");
    PROOF.observed(
        "an application read three records and stopped at the second; after a restart, the second and third were skipped",
        "none was lost, and the first was processed twice");
  }
}
