package dev.eoslint.proofs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.eoslint.proofs.beans.AckInFinally;
import dev.eoslint.proofs.beans.AckInTask;
import dev.eoslint.proofs.beans.AckInTransaction;
import dev.eoslint.proofs.beans.AckOnlyOnSuccess;
import dev.eoslint.proofs.beans.AckThenStore;
import dev.eoslint.proofs.beans.AsyncStore;
import dev.eoslint.proofs.beans.DeadLetters;
import dev.eoslint.proofs.beans.Forward;
import dev.eoslint.proofs.beans.ForwardAndWait;
import dev.eoslint.proofs.beans.LoggingHandler;
import dev.eoslint.proofs.beans.LoggingRecoverer;
import dev.eoslint.proofs.beans.SecondRetryListener;
import dev.eoslint.proofs.beans.SendWithRetryTopic;
import dev.eoslint.proofs.beans.StopOnFailure;
import dev.eoslint.proofs.beans.Store;
import dev.eoslint.proofs.beans.StoreAndLog;
import dev.eoslint.proofs.beans.StoreInTask;
import dev.eoslint.proofs.beans.StoreThenAck;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.kafka.config.KafkaListenerEndpointRegistry;
import org.springframework.kafka.core.KafkaTemplate;

/** Listeners without a Kafka transaction. */
@ExtendWith(BrokerExtension.class)
final class ListenerProofTest {

  @Test
  void caughtFailureIsSkipped(Broker broker) {
    try (BootApplication app =
        new BootProject(broker, StoreAndLog.class, DeadLetters.class)
            .start("failure-skipped-then-committed")) {
      app.consume("bad", "good");
      assertThat(app.rows()).containsExactly("good");
      assertThat(app.deadLetters()).isEmpty();
    }
  }

  @Test
  void missingAcknowledgmentCausesNoRedelivery(Broker broker) {
    try (BootApplication app =
        new BootProject(broker, AckOnlyOnSuccess.class, DeadLetters.class)
            .ackMode("manual")
            .start("failure-skipped-then-committed")) {
      app.consume("bad", "good");
      assertThat(app.rows()).containsExactly("good");
      assertThat(app.deadLetters()).isEmpty();
    }
  }

  @ParameterizedTest
  @ValueSource(classes = {LoggingHandler.class, LoggingRecoverer.class})
  void loggingErrorHandlerSkipsTheRecord(Class<?> variant, Broker broker) {
    try (BootApplication app =
        new BootProject(broker, Store.class, variant).start("failure-skipped-then-committed")) {
      app.consume("bad", "good");
      assertThat(app.rows()).containsExactly("good");
      assertThat(app.deadLetters()).isEmpty();
    }
  }

  @ParameterizedTest
  @ValueSource(classes = {AsyncStore.class, StoreInTask.class})
  void failureOnAnotherThreadIsSkipped(Class<?> variant, Broker broker) {
    try (BootApplication app =
        new BootProject(broker, variant, DeadLetters.class)
            .start("auto-commit-with-async-processing")) {
      app.consume("bad", "good");
      Until.holds("the record is stored", () -> app.rows().contains("good"));
      assertThat(app.deadLetters()).isEmpty();
    }
  }

  @Test
  void laterTaskCommitsPastAFailedOne(Broker broker) {
    try (BootApplication app =
        new BootProject(broker, AckInTask.class, DeadLetters.class)
            .ackMode("manual")
            .start("auto-commit-with-async-processing")) {
      app.consume("bad", "good");
      assertThat(app.rows()).containsExactly("good");
      assertThat(app.deadLetters()).isEmpty();
    }
  }

  @Test
  void propagatedFailureReachesTheDeadLetterTopic(Broker broker) {
    try (BootApplication app = new BootProject(broker, Store.class, DeadLetters.class).start()) {
      app.consume("bad", "good");
      assertThat(app.rows()).containsExactly("good");
      assertThat(app.deadLetters()).containsExactly("bad");
    }
  }

  @Test
  void acknowledgmentInFinallyCommitsTheFailedRecord(Broker broker) {
    try (BootApplication app =
        new BootProject(broker, AckInFinally.class, StopOnFailure.class)
            .ackMode("manual")
            .start("failure-skipped-then-committed")) {
      app.stopOn("bad");
      assertThat(app.rows()).isEmpty();
      assertThat(app.offset()).isOne();
    }
  }

  @ParameterizedTest
  @ValueSource(classes = {AckThenStore.class, AckInTransaction.class})
  void earlyAcknowledgmentCommitsTheFailedRecord(Class<?> variant, Broker broker) {
    try (BootApplication app =
        new BootProject(broker, variant, StopOnFailure.class)
            .ackMode("manual_immediate")
            .start("commit-before-processing")) {
      app.stopOn("bad");
      assertThat(app.rows()).isEmpty();
      assertThat(app.offset()).isOne();
    }
  }

  @Test
  void lateAcknowledgmentKeepsTheFailedRecord(Broker broker) {
    try (BootApplication app =
        new BootProject(broker, StoreThenAck.class, StopOnFailure.class)
            .ackMode("manual_immediate")
            .start()) {
      app.stopOn("bad");
      assertThat(app.rows()).isEmpty();
      assertThat(app.offset()).isZero();
    }
  }

  @Test
  void ignoredSendIsLost(Broker broker) {
    try (BootApplication app =
        new BootProject(broker, Forward.class, DeadLetters.class)
            .rejectingOutput()
            .start("unchecked-send")) {
      app.consume(BootApplication.LARGE);
      app.bean(KafkaTemplate.class).flush();
      assertThat(app.output()).isEmpty();
      assertThat(app.deadLetters()).isEmpty();
    }
  }

  @Test
  void awaitedSendReachesTheDeadLetterTopic(Broker broker) {
    try (BootApplication app =
        new BootProject(broker, ForwardAndWait.class, DeadLetters.class)
            .rejectingOutput()
            .start()) {
      app.consume(BootApplication.LARGE);
      assertThat(app.deadLetters()).containsExactly(BootApplication.LARGE);
    }
  }

  @Test
  void manualModeWithoutAcknowledgmentCommitsNothing(Broker broker) {
    try (BootApplication app =
        new BootProject(broker, Store.class).ackMode("manual").start("ack-mode-mismatch")) {
      app.topic("").write("good");
      Until.holds("the record is stored", () -> app.rows().contains("good"));
      app.bean(KafkaListenerEndpointRegistry.class).stop();
      assertThat(app.offset()).isZero();
    }
  }

  @Test
  void acknowledgmentWithoutManualModeSkipsEveryRecord(Broker broker) {
    try (BootApplication app =
        new BootProject(broker, StoreThenAck.class).start("ack-mode-mismatch")) {
      app.consume("good");
      assertThat(app.rows()).isEmpty();
    }
  }

  @Test
  void acknowledgmentInManualModeCommits(Broker broker) {
    try (BootApplication app =
        new BootProject(broker, StoreThenAck.class).ackMode("manual").start()) {
      app.consume("good");
      assertThat(app.rows()).containsExactly("good");
    }
  }

  @Test
  void manualModeWithAutoCommitDoesNotStart(Broker broker) {
    BootProject project =
        new BootProject(broker, StoreThenAck.class).ackMode("manual").autoCommit();
    assertThatThrownBy(() -> project.start("ack-mode-mismatch"))
        .rootCause()
        .hasMessageContaining("cannot be configured for auto commit");
  }

  @Test
  void secondListenerDoublesTheRetry(Broker broker) {
    try (BootApplication app =
        new BootProject(broker, SendWithRetryTopic.class, SecondRetryListener.class)
            .start("retry-topic-consumed-twice")) {
      app.consume("bad");
      app.awaitOffset("-retry", "-retry");
      app.awaitOffset("-second", "-retry");
      assertThat(app.output()).containsExactly("bad", "bad", "bad");
    }
  }

  @Test
  void frameworkAloneMakesTwoAttempts(Broker broker) {
    try (BootApplication app = new BootProject(broker, SendWithRetryTopic.class).start()) {
      app.consume("bad");
      app.awaitOffset("-retry", "-retry");
      assertThat(app.output()).containsExactly("bad", "bad");
    }
  }
}
