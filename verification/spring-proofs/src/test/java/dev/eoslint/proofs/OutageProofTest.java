package dev.eoslint.proofs;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.kafka.config.KafkaListenerEndpointRegistry;
import org.springframework.kafka.transaction.KafkaTransactionManager;
import org.springframework.transaction.TransactionExecution;
import org.springframework.transaction.TransactionExecutionListener;

/** After-rollback processors while the broker is silent for so long that no transaction begins. */
@ExtendWith(BrokerExtension.class)
@Tag("slow")
final class OutageProofTest {

  @Test
  void commitRecoveredSkipsThePoll(Broker broker) {
    try (BootApplication app = BootProgram.OUTAGE_WITH_COMMIT_RECOVERED.startOverLine(broker)) {
      consumeDuringOutage(app, broker.line());

      assertThat(app.output()).containsExactly("after");
      assertThat(app.deadLetters()).isEmpty();
    }
  }

  @Test
  void recovererWithItsOwnTransactionKeepsEachRecordOnce(Broker broker) {
    try (BootApplication app = BootProgram.OUTAGE_WITH_RECOVERER.startOverLine(broker)) {
      consumeDuringOutage(app, broker.line());

      assertThat(Stream.concat(app.output().stream(), app.deadLetters().stream()))
          .containsExactlyInAnyOrder("first", "second", "after");
    }
  }

  /** Polls two records, cuts the line before the first commits, and writes a third afterwards. */
  private static void consumeDuringOutage(BootApplication app, Line line) {
    Outage outage = new Outage(line);
    app.bean(KafkaTransactionManager.class).addListener(outage);
    app.topic("").write("first", "second");
    app.bean(KafkaListenerEndpointRegistry.class)
        .getListenerContainers()
        .forEach(each -> each.start());
    Until.holds("a transaction has failed to begin", outage.over::get);
    app.topic("").write("after");
    Until.holds("the input is committed", () -> app.offset() == 3);
    Until.holds("the last record is visible", () -> app.output().contains("after"));
  }

  /** Lasts from just before the first commit until a transaction fails to begin. */
  private static final class Outage implements TransactionExecutionListener {
    private final Line line;
    private final AtomicBoolean begun = new AtomicBoolean();
    private final AtomicBoolean over = new AtomicBoolean();

    Outage(Line line) {
      this.line = line;
    }

    @Override
    public void beforeCommit(TransactionExecution transaction) {
      if (!begun.getAndSet(true)) {
        line.holdRequests();
        line.holdAnswers();
      }
    }

    @Override
    public void afterBegin(TransactionExecution transaction, Throwable failure) {
      if (failure != null && begun.get() && !over.get()) {
        line.hangUp();
        over.set(true);
      }
    }
  }
}
