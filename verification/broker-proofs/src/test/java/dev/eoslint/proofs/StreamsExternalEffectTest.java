package dev.eoslint.proofs;

import static org.assertj.core.api.Assertions.assertThat;

import dev.eoslint.proofs.programs.streamsexternaleffect.Repaired;
import dev.eoslint.proofs.programs.streamsexternaleffect.Wrong;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

@ExtendWith(BrokerExtension.class)
@Tag("slow")
final class StreamsExternalEffectTest {

  static final Proof PROOF = new Proof("streams-external-effect", Wrong.class, Repaired.class);

  @Test
  void theCallIsMadeAgain(Broker broker, @TempDir Path folder) {
    Stage wrong = Stage.of(broker, "streams-external-effect.wrong", "p1", "p2");
    List<String> effects;
    try (Gateway gateway = Gateway.start()) {
      Conversion conversion = Conversion.failingOnceAt("p1");
      Application application =
          new Application(
              wrong,
              folder,
              (b, a, f, from, to) -> Wrong.of(b, a, f, from, to, gateway.address(), conversion));
      application.fail();
      application.run(wrong.output().without("p2"));
      effects = gateway.effects();
    }
    Stage repaired = Stage.of(broker, "streams-external-effect.repaired", "p1", "p2");
    List<String> once;
    try (Gateway gateway = Gateway.start()) {
      Conversion beforeCall = Conversion.failingOnceAt("p1");
      Conversion afterCall = Conversion.failingOnceAt("p2");
      Application application =
          new Application(
              repaired,
              folder,
              (b, a, f, from, to) ->
                  Repaired.of(b, a, f, from, to, gateway.address(), beforeCall, afterCall));
      application.fail();
      application.fail();
      application.run(repaired.output().without("p2"));
      once = gateway.effects();
    }

    assertThat(effects).containsExactly("p1", "p1", "p2");
    assertThat(wrong.output().committed()).containsExactly("p1", "p2");
    assertThat(once).containsExactly("p1", "p2");
    assertThat(repaired.output().committed()).containsExactly("p1", "p2");
    PROOF.observed(
        "a task failed once and processed its record again; each result was written once, but the HTTP call for that record was made twice",
        "after one failure before the call and one after it, the server had executed each request once");
  }
}
