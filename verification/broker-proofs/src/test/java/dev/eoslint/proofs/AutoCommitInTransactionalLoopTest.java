package dev.eoslint.proofs;

import static org.assertj.core.api.Assertions.assertThat;

import dev.eoslint.analyzer.check.CheckException;
import dev.eoslint.proofs.programs.autocommitintransactionalloop.Repaired;
import dev.eoslint.proofs.programs.autocommitintransactionalloop.Wrong;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

@ExtendWith(BrokerExtension.class)
final class AutoCommitInTransactionalLoopTest {

  private static final Run WRONG = Run.relaying(Wrong::new, program -> program::relay);
  private static final Run REPAIRED = Run.relaying(Repaired::new, program -> program::relay);

  @Test
  void theCloseOfTheConsumerCommitsTheRecordsOfAFailedTransaction(Broker broker) {
    List<String> lossy =
        Stage.of(broker, "auto-commit-in-transactional-loop.wrong").failAndRestart(WRONG);
    List<String> complete =
        Stage.of(broker, "auto-commit-in-transactional-loop.repaired").failAndRestart(REPAIRED);

    assertThat(lossy).containsExactly("o4");
    assertThat(complete).containsExactly("o1", "o2", "o3", "o4");
    new Proof("auto-commit-in-transactional-loop", Wrong.class, Repaired.class)
        .observed(
            "a loop read three records and failed before it committed its transaction; after a restart, all three were skipped",
            "the three records were read again, and each was written once");
  }

  @Test
  void theAutomaticFixLosesNoRecord(Broker broker, @TempDir Path project)
      throws IOException, CheckException {
    Run fixed = FixedProgram.relaying(Wrong.class, project);

    assertThat(Stage.of(broker, "auto-commit-in-transactional-loop.fixed").failAndRestart(fixed))
        .containsExactly("o1", "o2", "o3", "o4");
  }
}
