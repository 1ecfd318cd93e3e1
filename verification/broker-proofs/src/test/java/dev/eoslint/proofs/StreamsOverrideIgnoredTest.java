package dev.eoslint.proofs;

import static org.assertj.core.api.Assertions.assertThat;

import dev.eoslint.proofs.programs.streamsoverrideignored.Repaired;
import dev.eoslint.proofs.programs.streamsoverrideignored.Wrong;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

@ExtendWith(BrokerExtension.class)
@Tag("slow")
final class StreamsOverrideIgnoredTest {

  static final Proof PROOF = new Proof("streams-override-ignored", Wrong.class, Repaired.class);

  @Test
  void theSettingHasNoEffect(Broker broker, @TempDir Path folder) {
    Stage wrong = Stage.of(broker, "streams-override-ignored.wrong");
    Stage repaired = Stage.of(broker, "streams-override-ignored.repaired");
    List<String> with = new Application(wrong, folder, Wrong::of).runBehindAnAbort();
    List<String> without = new Application(repaired, folder, Repaired::of).runBehindAnAbort();

    assertThat(with).containsExactly("c1");
    assertThat(without).containsExactly("c1");
    PROOF.observed(
        "the input held one aborted and one committed record; despite `isolation.level=read_uncommitted`, only the committed record got a result",
        "the output was the same");
  }
}
