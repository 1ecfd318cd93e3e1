package dev.eoslint.proofs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.eoslint.drills.ChildProcess;
import dev.eoslint.drills.Drill;
import dev.eoslint.drills.InconclusiveDrillError;
import dev.eoslint.drills.InconclusiveDrillError.Reason;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A drill that has shown nothing fails, and says why. */
final class InconclusiveDrillTest extends DrillFixture {
  private static final Duration SHORT = Duration.ofSeconds(8);

  /**
   * A broker's first group and transaction are slow, and must not be what the short timeout ends.
   */
  @BeforeEach
  void warmUp() throws IOException {
    try (Payments other = new Payments()) {
      Billing billing =
          new Billing(Billing.Framework.PLAIN, Billing.Mistake.NONE, true, broker, other.url());
      drill().application(billing::start).redeliver();
    }
  }

  @Test
  void applicationThatConsumesNothingNeverCatchesUp() {
    AtomicInteger stops = new AtomicInteger();
    Drill drill =
        drill().sentinel("nobody", "ping").application(() -> stops::incrementAndGet).timeout(SHORT);

    assertInconclusive(
        drill::abortedInput, Reason.NEVER_CAUGHT_UP, "has not committed 2 of 2 records");
    assertThat(stops).hasValue(1);
  }

  @Test
  void workAfterTheCommitIsAwaited() {
    assertInconclusive(
        plain(false).timeout(SHORT).finishedWhen(() -> false)::redeliver,
        Reason.NEVER_CAUGHT_UP,
        "finishedWhen()");
  }

  @Test
  void idWithAnotherPrefixIsNotFenced() {
    Drill drill =
        plain(true).timeout(SHORT).outputTopic("invoices").transactionalIdPrefix("shipping-");

    assertInconclusive(
        drill::fenceBeforeCommit, Reason.FAULT_NEVER_FIRED, "starts with 'shipping-'");
  }

  @Test
  void instanceWithoutTransactionsSharesNoId() {
    Drill drill =
        plain(false)
            .record("bob", "order-2")
            .transactionalIdPrefix("billing-")
            .acceptIdlePartitions();

    assertInconclusive(
        () -> drill.secondInstance(() -> () -> {}),
        Reason.FAULT_NEVER_FIRED,
        "the first instance has used no transactional id");
  }

  @Test
  void outageThatBreaksNothingIsStillRepaired() {
    AtomicInteger repairs = new AtomicInteger();

    assertInconclusive(
        () ->
            plain(false)
                .timeout(SHORT)
                .outage(() -> {}, repairs::incrementAndGet, payments::refusedCalls),
        Reason.FAULT_NEVER_FIRED,
        "no call has failed");
    assertThat(repairs).hasValue(1);
  }

  @Test
  void killAfterTheLastRecordIsTooLate() {
    Drill drill =
        drill()
            .record("bob", "order-2")
            .application(
                ChildProcess.java(
                    Billing.class, correct(Billing.Framework.PLAIN, false).arguments()));

    // This count sees both records at once, as that of a batch in one database transaction does.
    assertInconclusive(
        () -> drill.killMidBatch(() -> payments.charges().size() == 2 ? 2 : 0),
        Reason.FAULT_NEVER_FIRED,
        "all 2 records were processed before the kill");
    assertThat(ProcessHandle.current().descendants()).isEmpty();
  }

  @Test
  void processThatEndsByItselfWasNotKilled() {
    Drill drill = drill().record("bob", "order-2").application(ChildProcess.java(Payments.class));

    assertInconclusive(() -> drill.killMidBatch(() -> 0), Reason.FAULT_NEVER_FIRED, "exit code 1");
  }

  @Test
  void stopThatLeavesTheConsumerRunningRedeliversNothing() throws Exception {
    List<AutoCloseable> started = new ArrayList<>();
    Drill drill =
        drill()
            .timeout(SHORT)
            .application(() -> {
              started.add(correct(Billing.Framework.PLAIN, false).start());
              return () -> {};
            });

    try {
      assertInconclusive(drill::redeliver, Reason.COULD_NOT_RUN, "still has members");
    } finally {
      started.get(0).close();
    }
  }

  @Test
  void unreadRecordIsSkippedOnlyOnRequest() throws Exception {
    Map<String, Object> config = Map.of("bootstrap.servers", broker);
    try (var other = new KafkaProducer<>(config, new StringSerializer(), new StringSerializer())) {
      other.send(new ProducerRecord<>("orders", "waiting")).get();
    }

    assertInconclusive(plain(false)::redeliver, Reason.COULD_NOT_RUN, "1 unread record on");
    assertInconclusive(plain(false).group("new")::redeliver, Reason.COULD_NOT_RUN, "unread");
    assertThat(payments.charges()).isEmpty();

    plain(false).skipUnreadRecords().redeliver();
    assertThat(payments.charges()).containsExactly("order-1");
  }

  @Test
  void markerOfATransactionIsNoUnreadRecord() throws Exception {
    Map<String, Object> config = Map.of("bootstrap.servers", broker, "transactional.id", "other");
    try (var other = new KafkaProducer<>(config, new StringSerializer(), new StringSerializer())) {
      other.initTransactions();
      other.beginTransaction();
      other.send(new ProducerRecord<>("orders", "withdrawn")).get();
      other.abortTransaction();
    }

    plain(false).redeliver();
    assertThat(payments.charges()).containsExactly("order-1");
  }

  @Test
  void caveatMustBeAccepted() {
    Drill drill = plain(true).record("bob", "order-2").transactionalIdPrefix("billing-");

    assertInconclusive(
        () -> drill.acceptMemoryAcrossRestarts().secondInstance(() -> () -> {}),
        Reason.CAVEAT_NOT_ACCEPTED,
        "acceptIdlePartitions()");
  }

  @Test
  void misspelledOutputTopicIsNoEmptyOutput() {
    assertInconclusive(
        plain(false).timeout(SHORT).outputTopic("invoice")::redeliver,
        Reason.COULD_NOT_RUN,
        "the topic 'invoice' is not available");
  }

  private Drill plain(boolean transactional) {
    return drill().application(correct(Billing.Framework.PLAIN, transactional)::start);
  }

  private static void assertInconclusive(ThrowingCallable drill, Reason reason, String detail) {
    assertThatThrownBy(drill)
        .hasMessageContaining(detail)
        .isInstanceOfSatisfying(
            InconclusiveDrillError.class, error -> assertThat(error.reason()).isEqualTo(reason));
  }
}
