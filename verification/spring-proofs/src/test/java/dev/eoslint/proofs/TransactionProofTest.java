package dev.eoslint.proofs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.eoslint.proofs.beans.SendAfterCommit;
import dev.eoslint.proofs.beans.SendInTask;
import dev.eoslint.proofs.beans.SendOnSameThread;
import dev.eoslint.proofs.beans.TransactionAfterCommit;
import org.apache.kafka.common.IsolationLevel;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.kafka.core.KafkaTemplate;

/** Sends in and around the Kafka transactions of Spring. */
@ExtendWith(BrokerExtension.class)
@Tag("slow")
final class TransactionProofTest {

  @Test
  void caughtFailureCommitsPartialOutput(Broker broker) {
    try (BootApplication app = BootProgram.SEND_AND_LOG.start(broker)) {
      app.consume("bad", "good");
      assertThat(app.output()).containsExactly("bad", "good");
    }
  }

  @Test
  void recoveryInTheErrorHandlerCommitsPartialOutput(Broker broker) {
    try (BootApplication app = BootProgram.RECOVERY_IN_ERROR_HANDLER.start(broker)) {
      app.consume("bad", "good");
      assertThat(app.output()).containsExactly("bad", "good");
    }
  }

  @Test
  void retryTopicCommitsEachFailedAttempt(Broker broker) {
    try (BootApplication app = BootProgram.RETRY_TOPIC_IN_TRANSACTION.start(broker)) {
      app.consume("bad");
      app.awaitOffset("-retry", "-retry");
      assertThat(app.output()).containsExactly("bad", "bad");
    }
  }

  @Test
  void secondTransactionCommitsEachFailedAttempt(Broker broker) {
    try (BootApplication app = BootProgram.SEND_IN_SECOND_TRANSACTION.start(broker)) {
      app.consume("bad", "good");
      assertThat(app.output()).containsExactly("bad", "bad", "good");
    }
  }

  @Test
  void plainTemplatePublishesEachFailedAttempt(Broker broker) {
    try (BootApplication app = BootProgram.PLAIN_TEMPLATE.start(broker)) {
      app.consume("bad", "good");
      app.bean(KafkaTemplate.class).getProducerFactory().reset();
      assertThat(app.output()).filteredOn("bad"::equals).hasSize(10);
    }
  }

  @Test
  void templateOfAnotherFactoryFindsNoTransaction(Broker broker) {
    try (BootApplication app = BootProgram.TWO_FACTORIES.start(broker)) {
      assertThatThrownBy(() -> app.bean(SendOnSameThread.class).accept("good"))
          .hasMessageContaining("No transaction is in process");
    }
  }

  @Test
  void rollbackDiscardsFailedAttempts(Broker broker) {
    try (BootApplication app = BootProgram.RECOVERY_AFTER_ROLLBACK.start(broker)) {
      app.consume("bad", "good");
      assertThat(app.output()).containsExactly("good");
      assertThat(app.deadLetters()).containsExactly("bad");
    }
  }

  @Test
  void recovererCommitsTheOffsetOfItsDeadLetter(Broker broker) {
    try (BootApplication app = BootProgram.RECOVERY_AFTER_ROLLBACK.start(broker)) {
      app.consume("bad");

      assertThat(app.deadLetters()).containsExactly("bad");
    }
  }

  @Test
  void sendOnAnotherThreadThrows(Broker broker) {
    try (BootApplication app = BootProgram.SEND_IN_TASK.start(broker)) {
      assertThatThrownBy(() -> app.bean(SendInTask.class).accept("good"))
          .hasMessageContaining("No transaction is in process");
    }
  }

  @Test
  void sendOnTheCallingThreadCommits(Broker broker) {
    try (BootApplication app = BootProgram.SEND_ON_SAME_THREAD.start(broker)) {
      app.bean(SendOnSameThread.class).accept("good");
      assertThat(app.output()).containsExactly("good");
    }
  }

  @Test
  void sendAfterTheCommitLeavesItsTransactionOpen(Broker broker) {
    try (BootApplication app = BootProgram.SEND_AFTER_COMMIT.start(broker)) {
      app.bean(SendAfterCommit.class).accept("good");
      assertThat(broker.openTransactions()).contains(app.topic("").name() + "-0");
      assertThat(app.topic("-out").values(IsolationLevel.READ_COMMITTED)).isEmpty();
    }
  }

  @Test
  void ownTransactionAfterTheCommitPublishes(Broker broker) {
    try (BootApplication app = BootProgram.TRANSACTION_AFTER_COMMIT.start(broker)) {
      app.bean(TransactionAfterCommit.class).accept("good");
      assertThat(app.output()).containsExactly("good");
    }
  }
}
