package dev.eoslint.proofs;

import static org.assertj.core.api.Assertions.assertThat;

import dev.eoslint.proofs.programs.offsetsforforeigngroup.Repaired;
import dev.eoslint.proofs.programs.offsetsforforeigngroup.Wrong;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(BrokerExtension.class)
@Tag("slow")
final class OffsetsForForeignGroupTest {

  static final Proof PROOF = new Proof("offsets-for-foreign-group", Wrong.class, Repaired.class);

  private static final Run WRONG = Run.relaying(Wrong::new, program -> program::relay);
  private static final Run REPAIRED = Run.relaying(Repaired::new, program -> program::relay);

  @Test
  void theGroupOfTheReaderNeverMoves(Broker broker) {
    Stage wrong = stage(broker, "offsets-for-foreign-group.wrong");
    List<String> doubled = wrong.finishAndRestart(WRONG);
    Stage repaired = stage(broker, "offsets-for-foreign-group.repaired");
    List<String> once = repaired.finishAndRestart(REPAIRED);

    long own = wrong.group().offset(wrong.input());
    long foreign = broker.group(wrong.group().name() + "-controls").offset(wrong.input());
    assertThat(doubled).containsExactly("o1", "o2", "o1", "o2", "o3");
    assertThat(once).containsExactly("o1", "o2", "o3");
    PROOF.observed(
        "an application forwarded two records and, after a restart, forwarded both again; the other group's offset moved on to %d, and that of the consumer's own group stayed at %d"
            .formatted(foreign, own),
        "each record was written once, and the offset of the consumer's own group moved on to %d"
            .formatted(repaired.group().offset(repaired.input())));
  }

  private static Stage stage(Broker broker, String name) {
    Stage stage = Stage.of(broker, name);
    broker.createTopic(stage.output().name() + "-controls");
    return stage;
  }
}
