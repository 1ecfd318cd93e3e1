package dev.eoslint.proofs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.eoslint.proofs.programs.twophasecommitflagwithouteffect.Repaired;
import dev.eoslint.proofs.programs.twophasecommitflagwithouteffect.Wrong;
import org.apache.kafka.common.config.ConfigException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(BrokerExtension.class)
@Tag("slow")
final class TwoPhaseCommitFlagWithoutEffectTest {

  static final Proof PROOF =
      new Proof("two-phase-commit-flag-without-effect", Wrong.class, Repaired.class);

  @Test
  void theProducerIsNotMade(Broker broker) {
    Topic topic = broker.createTopic("two-phase-commit-flag-without-effect");
    Throwable refusal =
        catchThrowable(() ->
            Wrong.write(
                broker.bootstrapServers(),
                "two-phase-commit-flag-without-effect.wrong",
                topic.name(),
                "v1"));
    Repaired.write(
        broker.bootstrapServers(),
        "two-phase-commit-flag-without-effect.repaired",
        topic.name(),
        "v2");

    assertThat(refusal).isInstanceOf(ConfigException.class);
    assertThat(topic.committed()).containsExactly("v2", "copy of v2");
    PROOF.observed(
        "with `transaction.timeout.ms` set too, the producer's constructor threw a `%s`"
            .formatted(Text.of(refusal)),
        "the producer started and wrote its records");
  }
}
