package dev.eoslint.proofs;

import static org.assertj.core.api.Assertions.assertThat;

import dev.eoslint.proofs.programs.streamseosisolationbypassed.Repaired;
import dev.eoslint.proofs.programs.streamseosisolationbypassed.Wrong;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

@ExtendWith(BrokerExtension.class)
@Tag("slow")
final class StreamsEosIsolationBypassedTest {

  static final Proof PROOF =
      new Proof("streams-eos-isolation-bypassed", Wrong.class, Repaired.class);

  @Test
  void abortedRecordsBecomeCommittedResults(Broker broker, @TempDir Path folder) {
    Stage wrong = Stage.of(broker, "streams-eos-isolation-bypassed.wrong");
    Stage repaired = Stage.of(broker, "streams-eos-isolation-bypassed.repaired");
    List<String> all = new Application(wrong, folder, Wrong::of).runBehindAnAbort();
    List<String> some = new Application(repaired, folder, Repaired::of).runBehindAnAbort();

    assertThat(all).containsExactly("a1", "c1");
    assertThat(some).containsExactly("c1");
    PROOF.observed(
        "the input held one aborted and one committed record, and the application committed results for both",
        "it committed a result only for the committed record");
  }
}
