package dev.eoslint.proofs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.eoslint.proofs.beans.DatabaseManager;
import dev.eoslint.proofs.beans.DeadLetters;
import dev.eoslint.proofs.beans.DeadLettersAfterRollback;
import dev.eoslint.proofs.beans.PlainTemplate;
import dev.eoslint.proofs.beans.SendAfterCommit;
import dev.eoslint.proofs.beans.SendAndLog;
import dev.eoslint.proofs.beans.SendAndStore;
import dev.eoslint.proofs.beans.SendInSecondTransaction;
import dev.eoslint.proofs.beans.SendInTask;
import dev.eoslint.proofs.beans.SendOnSameThread;
import dev.eoslint.proofs.beans.SendWithRetryTopic;
import dev.eoslint.proofs.beans.TransactionAfterCommit;
import dev.eoslint.proofs.beans.TwoFactories;
import org.apache.kafka.common.IsolationLevel;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.kafka.core.KafkaTemplate;

/** Sends in and around the Kafka transactions of Spring. */
@ExtendWith(BrokerExtension.class)
final class TransactionProofTest {

  @Test
  void caughtFailureCommitsPartialOutput(Broker broker) {
    try (BootApplication app =
        new BootProject(broker, SendAndLog.class, DeadLettersAfterRollback.class)
            .transactional()
            .start("error-swallowed-in-transaction")) {
      app.consume("bad", "good");
      assertThat(app.output()).containsExactly("bad", "good");
    }
  }

  @Test
  void recoveryInTheErrorHandlerCommitsPartialOutput(Broker broker) {
    try (BootApplication app =
        new BootProject(broker, SendAndStore.class, DeadLetters.class)
            .transactional()
            .start("error-swallowed-in-transaction")) {
      app.consume("bad", "good");
      assertThat(app.output()).containsExactly("bad", "good");
    }
  }

  @Test
  void retryTopicCommitsEachFailedAttempt(Broker broker) {
    try (BootApplication app =
        new BootProject(broker, SendWithRetryTopic.class)
            .transactional()
            .start("error-swallowed-in-transaction")) {
      app.consume("bad");
      app.awaitOffset("-retry", "-retry");
      assertThat(app.output()).containsExactly("bad", "bad");
    }
  }

  @Test
  void secondTransactionCommitsEachFailedAttempt(Broker broker) {
    try (BootApplication app =
        new BootProject(broker, SendInSecondTransaction.class, DeadLettersAfterRollback.class)
            .transactional()
            .start("foreign-producer-in-transaction", "application-level-resend")) {
      app.consume("bad", "good");
      assertThat(app.output()).containsExactly("bad", "bad", "good");
    }
  }

  @Test
  void plainTemplatePublishesEachFailedAttempt(Broker broker) {
    try (BootApplication app =
        new BootProject(broker, SendAndStore.class, PlainTemplate.class)
            .transactional()
            .start("foreign-producer-in-transaction")) {
      app.consume("bad", "good");
      app.bean(KafkaTemplate.class).getProducerFactory().reset();
      assertThat(app.output()).filteredOn("bad"::equals).hasSize(10);
    }
  }

  @Test
  void templateOfAnotherFactoryFindsNoTransaction(Broker broker) {
    try (BootApplication app =
        new BootProject(broker, SendOnSameThread.class, TwoFactories.class)
            .start("transaction-manager-mismatch")) {
      assertThatThrownBy(() -> app.bean(SendOnSameThread.class).accept("good"))
          .hasMessageContaining("No transaction is in process");
    }
  }

  @Test
  void rollbackDiscardsFailedAttempts(Broker broker) {
    try (BootApplication app =
        new BootProject(broker, SendAndStore.class, DeadLettersAfterRollback.class)
            .transactional()
            .start()) {
      app.consume("bad", "good");
      assertThat(app.output()).containsExactly("good");
      assertThat(app.deadLetters()).containsExactly("bad");
    }
  }

  @Test
  void sendOnAnotherThreadThrows(Broker broker) {
    try (BootApplication app =
        new BootProject(broker, SendInTask.class)
            .transactional()
            .start("send-outside-transaction")) {
      assertThatThrownBy(() -> app.bean(SendInTask.class).accept("good"))
          .hasMessageContaining("No transaction is in process");
    }
  }

  @Test
  void sendOnTheCallingThreadCommits(Broker broker) {
    try (BootApplication app =
        new BootProject(broker, SendOnSameThread.class).transactional().start()) {
      app.bean(SendOnSameThread.class).accept("good");
      assertThat(app.output()).containsExactly("good");
    }
  }

  @Test
  void sendAfterTheCommitLeavesItsTransactionOpen(Broker broker) {
    try (BootApplication app =
        new BootProject(broker, SendAfterCommit.class, DatabaseManager.class)
            .transactional()
            .start("transaction-not-completed")) {
      app.bean(SendAfterCommit.class).accept("good");
      assertThat(broker.openTransactions()).contains(app.topic("").name() + "-0");
      assertThat(app.topic("-out").values(IsolationLevel.READ_COMMITTED)).isEmpty();
    }
  }

  @Test
  void ownTransactionAfterTheCommitPublishes(Broker broker) {
    try (BootApplication app =
        new BootProject(broker, TransactionAfterCommit.class, DatabaseManager.class)
            .transactional()
            .start()) {
      app.bean(TransactionAfterCommit.class).accept("good");
      assertThat(app.output()).containsExactly("good");
    }
  }
}
