package dev.eoslint.proofs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.eoslint.drills.InconclusiveDrillError;
import dev.eoslint.proofs.Billing.Framework;
import dev.eoslint.proofs.Billing.Mistake;
import java.io.IOException;
import java.util.function.Consumer;

/** A drill, a mistake that it must show, and how the test of the faulty application must fail. */
enum Proof {
  REDELIVERY(
      Examples::redeliver, Mistake.NO_IDEMPOTENCY_KEY, false, "actual: [\"order-1\", \"order-1\"]"),
  ABORTED_INPUT(
      Examples::abortedInput, Mistake.READS_UNCOMMITTED, true, "empty but was: [\"order-1\"]"),
  FENCE_LOSES_OUTPUT(Examples::fenceBeforeCommit, Mistake.AUTO_COMMITS, true, "actual: []"),
  FENCE_REPEATS_EFFECT(
      Examples::fenceBeforeCommit,
      Mistake.NO_IDEMPOTENCY_KEY,
      true,
      "actual: [\"order-1\", \"order-1\"]"),
  SECOND_INSTANCE(
      Examples::secondInstance,
      Mistake.SHARES_ITS_ID,
      true,
      "Both instances use the transactional id 'billing-"),
  OUTAGE(Examples::outage, Mistake.SKIPS_FAILURES, false, "actual: []"),
  OUTAGE_IN_TRANSACTION(Examples::outage, Mistake.SKIPS_FAILURES, true, "actual: []"),
  KILL(Examples::killMidBatch, Mistake.QUEUES_IN_MEMORY, false, "Expected size: 20 but was");

  private final Consumer<Examples> drill;
  private final Mistake mistake;
  private final boolean transactional;
  private final String failure;

  Proof(Consumer<Examples> drill, Mistake mistake, boolean transactional, String failure) {
    this.drill = drill;
    this.mistake = mistake;
    this.transactional = transactional;
    this.failure = failure;
  }

  void failsWithTheMistakeAndPassesWithout(Framework framework, String broker) {
    assertThatThrownBy(() -> run(framework, mistake, broker), "%s with %s", this, mistake)
        .isInstanceOf(AssertionError.class)
        .isNotInstanceOf(InconclusiveDrillError.class)
        .message()
        .containsIgnoringWhitespaces(failure);
    assertThatCode(() -> run(framework, Mistake.NONE, broker))
        .as("%s repaired", this)
        .doesNotThrowAnyException();
    assertThat(ProcessHandle.current().descendants()).isEmpty();
  }

  private void run(Framework framework, Mistake made, String broker) throws IOException {
    try (Payments payments = new Payments()) {
      drill.accept(
          new Examples(
              broker,
              new Billing(framework, made, transactional, broker, payments.url()),
              payments));
    }
  }
}
