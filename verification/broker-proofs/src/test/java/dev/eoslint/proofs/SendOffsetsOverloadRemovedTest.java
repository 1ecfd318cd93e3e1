package dev.eoslint.proofs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(BrokerExtension.class)
@Tag("slow")
final class SendOffsetsOverloadRemovedTest {

  private static final Path WRONG = Repository.sourceFor39("sendoffsetsoverloadremoved.Wrong");
  private static final Path REPAIRED =
      Repository.sourceFor39("sendoffsetsoverloadremoved.Repaired");
  static final Proof PROOF = new Proof("send-offsets-overload-removed", WRONG, REPAIRED);
  private static final Clients CLIENTS = Clients.of39();

  @Test
  void theCallFailsAfterAnUpgrade(Broker broker) {
    Stage wrong = Stage.of(broker, "send-offsets-overload-removed.wrong", "o1", "o2");
    Throwable failure =
        catchThrowable(() -> upgraded(WRONG).on(wrong, Conversion.flawless(), wrong.before(2)));
    Stage repaired = Stage.of(broker, "send-offsets-overload-removed.repaired", "o1", "o2");
    upgraded(REPAIRED).on(repaired, Conversion.flawless(), repaired.before(2));

    assertThat(failure).isInstanceOf(NoSuchMethodError.class);
    assertThat(repaired.output().committed()).containsExactly("o1", "o2");
    PROOF.observed(
        "an application compiled against clients %s failed with a `%s` in its first transaction"
            .formatted(CLIENTS.version(), Text.of(failure)),
        "its records were written");
  }

  @Test
  void aMemberThatWasRemovedCommitsAllTheSame(Broker broker) {
    Stage wrong = Stage.of(broker, "send-offsets-overload-removed.old.wrong", "o1", "o2");
    old(WRONG, "first").on(wrong, wrong.replacedAt("o1", old(WRONG, "second"), 2), wrong.before(2));
    Stage repaired = Stage.of(broker, "send-offsets-overload-removed.old.repaired", "o1", "o2");
    Conversion replaced = repaired.replacedAt("o1", old(REPAIRED, "second"), 2);
    Throwable refusal =
        catchThrowable(() -> old(REPAIRED, "first").on(repaired, replaced, repaired.before(2)));

    List<String> doubled = wrong.output().committed();
    List<String> once = repaired.output().committed();
    assertThat(doubled).containsExactly("o1", "o2", "o1", "o2");
    assertThat(Text.of(refusal)).isEqualTo("CommitFailedException");
    assertThat(once).containsExactly("o1", "o2");
    PROOF.observedWith(
        CLIENTS,
        "a consumer was removed from its group while it held two records, and another one took them over; the first could still commit its transaction, so both records were written twice",
        "the removed consumer's transaction failed with a `%s`, and each record was written once"
            .formatted(Text.of(refusal)));
  }

  private static Run old(Path source, String instance) {
    return Run.relaying(
        (brokers, group) -> CLIENTS.run(source, brokers, group, instance),
        program -> program::relay);
  }

  private static Run upgraded(Path source) {
    return Run.relaying(
        (brokers, group) -> CLIENTS.runUpgraded(source, brokers, group, "first"),
        program -> program::relay);
  }
}
