package dev.eoslint.proofs;

import static org.assertj.core.api.Assertions.assertThat;

import dev.eoslint.analyzer.check.CheckException;
import dev.eoslint.proofs.programs.pipelinereadsuncommitted.Repaired;
import dev.eoslint.proofs.programs.pipelinereadsuncommitted.Wrong;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

@ExtendWith(BrokerExtension.class)
final class PipelineReadsUncommittedTest {

  private static final Run WRONG = Run.relaying(Wrong::new, program -> program::relay);
  private static final Run REPAIRED = Run.relaying(Repaired::new, program -> program::relay);

  @Test
  void abortedRecordsBecomeCommittedResults(Broker broker) {
    List<String> wrong = run(Stage.of(broker, "pipeline-reads-uncommitted.wrong"), WRONG);
    List<String> repaired = run(Stage.of(broker, "pipeline-reads-uncommitted.repaired"), REPAIRED);

    assertThat(wrong).containsExactly("a1", "a2", "c1");
    assertThat(repaired).containsExactly("c1");
    new Proof("pipeline-reads-uncommitted", Wrong.class, Repaired.class)
        .observed(
            "the input held two aborted records and a committed one, and the pipeline committed results for all three",
            "it committed a result only for the committed record");
  }

  @Test
  void theAutomaticFixSkipsAbortedRecords(Broker broker, @TempDir Path project)
      throws IOException, CheckException {
    Run fixed = FixedProgram.relaying(Wrong.class, project);

    assertThat(run(Stage.of(broker, "pipeline-reads-uncommitted.fixed"), fixed))
        .containsExactly("c1");
  }

  private static List<String> run(Stage stage, Run run) {
    stage.input().writeAndAbort("a1", "a2");
    stage.input().write("c1");
    run.on(stage, Conversion.flawless(), stage.output().without("c1"));
    return stage.output().committed();
  }
}
