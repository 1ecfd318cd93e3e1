package dev.eoslint.proofs;

import static org.assertj.core.api.Assertions.assertThat;

import dev.eoslint.proofs.programs.pipelinereadsuncommitted.Fixed;
import dev.eoslint.proofs.programs.pipelinereadsuncommitted.Repaired;
import dev.eoslint.proofs.programs.pipelinereadsuncommitted.Wrong;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(BrokerExtension.class)
@Tag("slow")
final class PipelineReadsUncommittedTest {

  static final Proof PROOF = new Proof("pipeline-reads-uncommitted", Wrong.class, Repaired.class);

  private static final Run WRONG = Run.relaying(Wrong::new, program -> program::relay);
  private static final Run REPAIRED = Run.relaying(Repaired::new, program -> program::relay);
  private static final Run FIXED = Run.relaying(Fixed::new, program -> program::relay);

  @Test
  void abortedRecordsBecomeCommittedResults(Broker broker) {
    List<String> wrong = run(Stage.of(broker, "pipeline-reads-uncommitted.wrong"), WRONG);
    List<String> repaired = run(Stage.of(broker, "pipeline-reads-uncommitted.repaired"), REPAIRED);

    assertThat(wrong).containsExactly("a1", "a2", "c1");
    assertThat(repaired).containsExactly("c1");
    PROOF.observed(
        "the input held two aborted records and a committed one, and the pipeline committed results for all three",
        "it committed a result only for the committed record");
  }

  @Test
  void theAutomaticFixSkipsAbortedRecords(Broker broker) {
    assertThat(run(Stage.of(broker, "pipeline-reads-uncommitted.fixed"), FIXED))
        .containsExactly("c1");
  }

  private static List<String> run(Stage stage, Run run) {
    stage.input().writeAndAbort("a1", "a2");
    stage.input().write("c1");
    run.on(stage, Conversion.flawless(), stage.output().without("c1"));
    return stage.output().committed();
  }
}
