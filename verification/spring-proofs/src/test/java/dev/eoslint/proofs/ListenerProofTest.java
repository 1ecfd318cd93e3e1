package dev.eoslint.proofs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.eoslint.proofs.beans.AckInTransaction;
import dev.eoslint.proofs.beans.AckThenStore;
import dev.eoslint.proofs.beans.AsyncStore;
import dev.eoslint.proofs.beans.LoggingHandler;
import dev.eoslint.proofs.beans.LoggingRecoverer;
import dev.eoslint.proofs.beans.StoreInTask;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.kafka.config.KafkaListenerEndpointRegistry;
import org.springframework.kafka.core.KafkaTemplate;

/** Listeners without a Kafka transaction. */
@ExtendWith(BrokerExtension.class)
@Tag("slow")
final class ListenerProofTest {

  @Test
  void caughtFailureIsSkipped(Broker broker) {
    try (BootApplication app = BootProgram.STORE_AND_LOG.start(broker)) {
      app.consume("bad", "good");
      assertThat(app.rows()).containsExactly("good");
      assertThat(app.deadLetters()).isEmpty();
    }
  }

  @Test
  void missingAcknowledgmentCausesNoRedelivery(Broker broker) {
    try (BootApplication app = BootProgram.ACK_ONLY_ON_SUCCESS.start(broker)) {
      app.consume("bad", "good");
      assertThat(app.rows()).containsExactly("good");
      assertThat(app.deadLetters()).isEmpty();
    }
  }

  @ParameterizedTest
  @ValueSource(classes = {LoggingHandler.class, LoggingRecoverer.class})
  void loggingErrorHandlerSkipsTheRecord(Class<?> variant, Broker broker) {
    try (BootApplication app = BootProgram.withBean(variant).start(broker)) {
      app.consume("bad", "good");
      assertThat(app.rows()).containsExactly("good");
      assertThat(app.deadLetters()).isEmpty();
    }
  }

  @ParameterizedTest
  @ValueSource(classes = {AsyncStore.class, StoreInTask.class})
  void failureOnAnotherThreadIsSkipped(Class<?> variant, Broker broker) {
    try (BootApplication app = BootProgram.withBean(variant).start(broker)) {
      app.consume("bad", "good");
      Until.holds("the record is stored", () -> app.rows().contains("good"));
      assertThat(app.deadLetters()).isEmpty();
    }
  }

  @Test
  void laterTaskCommitsPastAFailedOne(Broker broker) {
    try (BootApplication app = BootProgram.ACK_IN_TASK.start(broker)) {
      app.consume("bad", "good");
      assertThat(app.rows()).containsExactly("good");
      assertThat(app.deadLetters()).isEmpty();
    }
  }

  @Test
  void propagatedFailureReachesTheDeadLetterTopic(Broker broker) {
    try (BootApplication app = BootProgram.STORE_WITH_DEAD_LETTERS.start(broker)) {
      app.consume("bad", "good");
      assertThat(app.rows()).containsExactly("good");
      assertThat(app.deadLetters()).containsExactly("bad");
    }
  }

  @Test
  void acknowledgmentInFinallyCommitsTheFailedRecord(Broker broker) {
    try (BootApplication app = BootProgram.ACK_IN_FINALLY.start(broker)) {
      app.stopOn("bad");
      assertThat(app.rows()).isEmpty();
      assertThat(app.offset()).isOne();
    }
  }

  @ParameterizedTest
  @ValueSource(classes = {AckThenStore.class, AckInTransaction.class})
  void earlyAcknowledgmentCommitsTheFailedRecord(Class<?> variant, Broker broker) {
    try (BootApplication app = BootProgram.withBean(variant).start(broker)) {
      app.stopOn("bad");
      assertThat(app.rows()).isEmpty();
      assertThat(app.offset()).isOne();
    }
  }

  @Test
  void lateAcknowledgmentKeepsTheFailedRecord(Broker broker) {
    try (BootApplication app = BootProgram.STORE_THEN_ACK.start(broker)) {
      app.stopOn("bad");
      assertThat(app.rows()).isEmpty();
      assertThat(app.offset()).isZero();
    }
  }

  @Test
  void ignoredSendIsLost(Broker broker) {
    try (BootApplication app = BootProgram.FORWARD_WITHOUT_WAIT.start(broker)) {
      app.consume(BootApplication.LARGE);
      app.bean(KafkaTemplate.class).flush();
      assertThat(app.output()).isEmpty();
      assertThat(app.deadLetters()).isEmpty();
    }
  }

  @Test
  void awaitedSendReachesTheDeadLetterTopic(Broker broker) {
    try (BootApplication app = BootProgram.FORWARD_AND_WAIT.start(broker)) {
      app.consume(BootApplication.LARGE);
      assertThat(app.deadLetters()).containsExactly(BootApplication.LARGE);
    }
  }

  @Test
  void manualModeWithoutAcknowledgmentCommitsNothing(Broker broker) {
    try (BootApplication app = BootProgram.MANUAL_MODE_WITHOUT_ACK.start(broker)) {
      app.topic("").write("good");
      Until.holds("the record is stored", () -> app.rows().contains("good"));
      app.bean(KafkaListenerEndpointRegistry.class).stop();
      assertThat(app.offset()).isZero();
    }
  }

  @Test
  void acknowledgmentWithoutManualModeSkipsEveryRecord(Broker broker) {
    try (BootApplication app = BootProgram.ACK_WITHOUT_MANUAL_MODE.start(broker)) {
      app.consume("good");
      assertThat(app.rows()).isEmpty();
    }
  }

  @Test
  void acknowledgmentInManualModeCommits(Broker broker) {
    try (BootApplication app = BootProgram.ACK_IN_MANUAL_MODE.start(broker)) {
      app.consume("good");
      assertThat(app.rows()).containsExactly("good");
    }
  }

  @Test
  void manualModeWithAutoCommitDoesNotStart(Broker broker) {
    assertThatThrownBy(() -> BootProgram.MANUAL_MODE_WITH_AUTO_COMMIT.start(broker))
        .rootCause()
        .hasMessageContaining("cannot be configured for auto commit");
  }

  @Test
  void secondListenerDoublesTheRetry(Broker broker) {
    try (BootApplication app = BootProgram.SECOND_RETRY_LISTENER.start(broker)) {
      app.consume("bad");
      app.awaitOffset("-retry", "-retry");
      app.awaitOffset("-second", "-retry");
      assertThat(app.output()).containsExactly("bad", "bad", "bad");
    }
  }

  @Test
  void frameworkAloneMakesTwoAttempts(Broker broker) {
    try (BootApplication app = BootProgram.RETRY_TOPIC.start(broker)) {
      app.consume("bad");
      app.awaitOffset("-retry", "-retry");
      assertThat(app.output()).containsExactly("bad", "bad");
    }
  }
}
