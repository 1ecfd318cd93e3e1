package dev.eoslint.proofs;

import static org.assertj.core.api.Assertions.assertThat;

import dev.eoslint.proofs.programs.externaleffectintransaction.Repaired;
import dev.eoslint.proofs.programs.externaleffectintransaction.Wrong;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(BrokerExtension.class)
@Tag("slow")
final class ExternalEffectInTransactionTest {

  static final Proof PROOF =
      new Proof("external-effect-in-transaction", Wrong.class, Repaired.class);

  @Test
  void theCallIsMadeAgain(Broker broker) throws InterruptedException {
    try (Gateway gateway = Gateway.start()) {
      Stage wrong = Stage.of(broker, "external-effect-in-transaction.wrong", "o1", "o2");
      try (Wrong program = new Wrong(wrong.brokers(), wrong.group().name(), gateway.address())) {
        program.relay(
            wrong.input().name(),
            wrong.output().name(),
            Conversion.failingOnceAt("o2"),
            wrong.before(2));
      }
      List<String> doubled = gateway.effects();
      List<String> results = wrong.output().committed();
      List<String> once = repaired(broker);

      assertThat(doubled).containsExactly("o1", "o1", "o2");
      assertThat(results).containsExactly("o1", "o2");
      assertThat(once).containsExactly("r1", "r2", "r3", "r4", "r5");
      PROOF.observed(
          "a transaction was aborted once and retried; each record was written once, but the HTTP call for the first was made twice",
          "after a crash at each of five steps, the server had executed each request once, and the output was complete");
    }
  }

  private static List<String> repaired(Broker broker) {
    try (Gateway gateway = Gateway.start()) {
      CrashAtEveryStep crashes = new CrashAtEveryStep(5);
      assertThat(
              crashes.run(
                  broker,
                  "external-effect-in-transaction.repaired",
                  new Repaired(gateway.address())::relay))
          .isEqualTo(crashes.records());
      return gateway.effects();
    }
  }
}
