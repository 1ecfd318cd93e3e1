package dev.eoslint.proofs;

import static org.assertj.core.api.Assertions.assertThat;

import dev.eoslint.proofs.programs.nextoffsetsdropped.Program;
import dev.eoslint.proofs.programs.nextoffsetsdropped.Repaired;
import dev.eoslint.proofs.programs.nextoffsetsdropped.Wrong;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(BrokerExtension.class)
@Tag("slow")
final class NextOffsetsDroppedTest {

  static final Proof PROOF = new Proof("next-offsets-dropped", Wrong.class, Repaired.class);

  @Test
  void noOffsetIsCommitted(Broker broker) {
    Stage wrong = Stage.of(broker, "next-offsets-dropped.wrong");
    Stage repaired = Stage.of(broker, "next-offsets-dropped.repaired");
    List<String> doubled = wrong.finishAndRestart(runsWith(Wrong.class));
    List<String> once = repaired.finishAndRestart(runsWith(Repaired.class));

    assertThat(doubled).containsExactly("o1", "o2", "o1", "o2", "o3");
    assertThat(once).containsExactly("o1", "o2", "o3");
    assertThat(repaired.group().offset(repaired.input())).isEqualTo(3);
    PROOF.observed(
        "an application that commits `nextOffsets()` forwarded two records and, after a restart, forwarded both again; the group's offset stayed at %d"
            .formatted(wrong.group().offset(wrong.input())),
        "each record was written once, and the offset moved on to %d"
            .formatted(repaired.group().offset(repaired.input())));
  }

  private static Run runsWith(Class<?> interceptor) {
    return Run.relaying(
        (brokers, group) -> new Program(brokers, group, interceptor.getName()),
        program -> program::relay);
  }
}
