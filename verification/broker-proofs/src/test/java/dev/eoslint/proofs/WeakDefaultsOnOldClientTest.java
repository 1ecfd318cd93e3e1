package dev.eoslint.proofs;

import static org.assertj.core.api.Assertions.assertThat;

import dev.eoslint.proofs.programs.weakdefaultsonoldclient.Repaired;
import dev.eoslint.proofs.programs.weakdefaultsonoldclient.Wrong;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(BrokerExtension.class)
@Tag("slow")
final class WeakDefaultsOnOldClientTest {

  static final Proof PROOF = new Proof("weak-defaults-on-old-client", Wrong.class, Repaired.class);

  @Test
  void theRecordIsWrittenTwice(Broker broker) {
    Clients clients = Clients.of28();
    LostAnswer lost = new LostAnswer(broker);
    List<String> doubled = lost.to("weak-defaults-on-old-client.wrong", clients, Wrong.class);
    List<String> once = lost.to("weak-defaults-on-old-client.repaired", clients, Repaired.class);

    assertThat(doubled).containsExactly("r1", "r2", "r2");
    assertThat(once).containsExactly("r1", "r2");
    PROOF.observedWith(
        clients,
        "the broker's response to a send was lost, the client retried, and the record was written twice",
        "the record was written once");
  }
}
