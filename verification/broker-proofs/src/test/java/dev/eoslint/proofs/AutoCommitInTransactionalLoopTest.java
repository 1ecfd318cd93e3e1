package dev.eoslint.proofs;

import static org.assertj.core.api.Assertions.assertThat;

import dev.eoslint.proofs.programs.autocommitintransactionalloop.Fixed;
import dev.eoslint.proofs.programs.autocommitintransactionalloop.Repaired;
import dev.eoslint.proofs.programs.autocommitintransactionalloop.Wrong;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(BrokerExtension.class)
@Tag("slow")
final class AutoCommitInTransactionalLoopTest {

  static final Proof PROOF =
      new Proof("auto-commit-in-transactional-loop", Wrong.class, Repaired.class);

  private static final Run WRONG = Run.relaying(Wrong::new, program -> program::relay);
  private static final Run REPAIRED = Run.relaying(Repaired::new, program -> program::relay);
  private static final Run FIXED = Run.relaying(Fixed::new, program -> program::relay);

  @Test
  void theCloseOfTheConsumerCommitsTheRecordsOfAFailedTransaction(Broker broker) {
    List<String> lossy =
        Stage.of(broker, "auto-commit-in-transactional-loop.wrong").failAndRestart(WRONG);
    List<String> complete =
        Stage.of(broker, "auto-commit-in-transactional-loop.repaired").failAndRestart(REPAIRED);

    assertThat(lossy).containsExactly("o4");
    assertThat(complete).containsExactly("o1", "o2", "o3", "o4");
    PROOF.observed(
        "a loop read three records and failed before it committed its transaction; after a restart, all three were skipped",
        "the three records were read again, and each was written once");
  }

  @Test
  void theAutomaticFixLosesNoRecord(Broker broker) {
    assertThat(Stage.of(broker, "auto-commit-in-transactional-loop.fixed").failAndRestart(FIXED))
        .containsExactly("o1", "o2", "o3", "o4");
  }
}
