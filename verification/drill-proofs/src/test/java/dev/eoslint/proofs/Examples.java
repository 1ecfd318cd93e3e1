package dev.eoslint.proofs;

import static org.assertj.core.api.Assertions.assertThat;

import dev.eoslint.drills.ChildProcess;
import dev.eoslint.drills.Drill;
import dev.eoslint.drills.DrillResult;
import java.time.Duration;
import java.util.stream.IntStream;

/** Each drill as a user writes it. The manual and the pages of rules quote these methods. */
record Examples(String broker, Billing billing, Payments payments) {
  void redeliver() {
    Drill.on(broker)
        .group("billing")
        .topic("orders")
        .application(billing::start)
        .record("alice", "order-1")
        .redeliver();
    assertThat(payments.charges()).containsExactly("order-1");
  }

  void abortedInput() {
    Drill.on(broker)
        .group("billing")
        .topic("orders")
        .application(billing::start)
        .record("alice", "order-1")
        .sentinel("nobody", "ping")
        .abortedInput();
    assertThat(payments.charges()).isEmpty();
  }

  void fenceBeforeCommit() {
    DrillResult result =
        Drill.on(broker)
            .group("billing")
            .topic("orders")
            .outputTopic("invoices")
            .transactionalIdPrefix("billing-")
            .application(billing::start)
            .record("alice", "order-1")
            .fenceBeforeCommit();
    assertThat(result.outputValues()).containsExactly("order-1");
    assertThat(payments.charges()).containsExactly("order-1");
  }

  void secondInstance() {
    Drill.on(broker)
        .group("billing")
        .topic("orders")
        .transactionalIdPrefix("billing-")
        .application(() -> billing.startOn("host-a"))
        .record("alice", "order-1")
        .record("bob", "order-2")
        .sentinel("nobody", "ping")
        .secondInstance(() -> billing.startOn("host-b"));
    assertThat(payments.charges()).containsExactly("order-1", "order-2");
  }

  void outage() {
    Drill.on(broker)
        .group("billing")
        .topic("orders")
        .application(billing::start)
        .record("alice", "order-1")
        .sentinel("nobody", "ping")
        .outage(payments::goDown, payments::comeBack, payments::refusedCalls);
    assertThat(payments.charges()).containsExactly("order-1");
  }

  void killMidBatch() {
    payments.answerAfter(Duration.ofMillis(500));
    Drill drill = Drill.on(broker).group("billing").topic("orders");
    IntStream.range(0, 20).forEach(number -> drill.record("alice", "order-" + number));
    drill
        .application(ChildProcess.java(Billing.class, billing.arguments()))
        .killMidBatch(() -> payments.charges().size());
    assertThat(payments.charges()).hasSize(20).doesNotHaveDuplicates();
  }
}
