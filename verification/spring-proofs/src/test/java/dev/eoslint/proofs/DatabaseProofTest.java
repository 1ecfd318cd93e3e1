package dev.eoslint.proofs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.eoslint.proofs.beans.DatabaseManager;
import dev.eoslint.proofs.beans.JpaWithNamedManager;
import dev.eoslint.proofs.beans.JpaWithUnnamedManager;
import dev.eoslint.proofs.beans.OutboxRelay;
import dev.eoslint.proofs.beans.RelayDeletingFirst;
import dev.eoslint.proofs.beans.RelayDeletingInTransaction;
import dev.eoslint.proofs.beans.RelayWithoutWait;
import dev.eoslint.proofs.beans.SendInTransaction;
import dev.eoslint.proofs.beans.SynchronizedRelay;
import dev.eoslint.proofs.beans.TransactionalRelay;
import dev.eoslint.proofs.beans.TwoWritesAndSend;
import dev.eoslint.proofs.beans.WriteWithOutbox;
import org.apache.kafka.common.errors.RecordTooLargeException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.NoUniqueBeanDefinitionException;
import org.springframework.core.NestedExceptionUtils;
import org.springframework.dao.DataIntegrityViolationException;

/** Services and relays that write to a database and send. */
@ExtendWith(BrokerExtension.class)
final class DatabaseProofTest {

  @Test
  void recordSurvivesTheRollback(Broker broker) {
    try (BootApplication app =
        new BootProject(broker, SendInTransaction.class).start("dual-write")) {
      assertThatThrownBy(() -> app.bean(SendInTransaction.class).accept("bad"))
          .isInstanceOf(DataIntegrityViolationException.class);
      assertThat(app.rows()).isEmpty();
      assertThat(app.output()).containsExactly("bad");
    }
  }

  @Test
  void outboxPublishesOnlyWhatIsCommitted(Broker broker) {
    try (BootApplication app =
        new BootProject(broker, WriteWithOutbox.class, OutboxRelay.class).start()) {
      assertThatThrownBy(() -> app.bean(WriteWithOutbox.class).accept("bad"))
          .isInstanceOf(DataIntegrityViolationException.class);
      app.bean(WriteWithOutbox.class).accept("good");
      app.bean(OutboxRelay.class).run();
      assertThat(app.rows()).containsExactly("good");
      assertThat(app.output()).containsExactly("good");
      assertThat(app.outbox()).isEmpty();
    }
  }

  @Test
  void synchronizedDatabaseCommitsBeforeKafkaFails(Broker broker) {
    try (BootApplication app =
        new BootProject(broker, TwoWritesAndSend.class, DatabaseManager.class)
            .transactional()
            .rejectingOutput()
            .start()) {
      assertThatThrownBy(() -> app.bean(TwoWritesAndSend.class).accept(BootApplication.LARGE))
          .extracting(NestedExceptionUtils::getMostSpecificCause)
          .isInstanceOf(RecordTooLargeException.class);
      assertThat(app.rows()).containsExactly("first", BootApplication.LARGE);
      assertThat(app.output()).isEmpty();
    }
  }

  @Test
  void relayThatDoesNotWaitLosesTheRow(Broker broker) {
    try (BootApplication app =
        new BootProject(broker, RelayWithoutWait.class).rejectingOutput().start("unchecked-send")) {
      app.addToOutbox(BootApplication.LARGE);
      app.bean(RelayWithoutWait.class).run();
      assertThat(app.outbox()).isEmpty();
      assertThat(app.output()).isEmpty();
    }
  }

  @Test
  void relayThatDeletesFirstLosesTheRow(Broker broker) {
    try (BootApplication app =
        new BootProject(broker, RelayDeletingFirst.class).rejectingOutput().start("dual-write")) {
      app.addToOutbox(BootApplication.LARGE);
      assertThatThrownBy(app.bean(RelayDeletingFirst.class)::run)
          .extracting(NestedExceptionUtils::getMostSpecificCause)
          .isInstanceOf(RecordTooLargeException.class);
      assertThat(app.outbox()).isEmpty();
      assertThat(app.output()).isEmpty();
    }
  }

  @Test
  void relayThatWaitsKeepsTheRow(Broker broker) {
    try (BootApplication app =
        new BootProject(broker, OutboxRelay.class).rejectingOutput().start()) {
      app.addToOutbox(BootApplication.LARGE);
      assertThatThrownBy(app.bean(OutboxRelay.class)::run)
          .extracting(NestedExceptionUtils::getMostSpecificCause)
          .isInstanceOf(RecordTooLargeException.class);
      assertThat(app.outbox()).containsExactly(BootApplication.LARGE);
    }
  }

  @ParameterizedTest
  @ValueSource(classes = {RelayDeletingInTransaction.class, SynchronizedRelay.class})
  void deletionBeforeTheKafkaCommitLosesTheRow(Class<? extends Runnable> variant, Broker broker) {
    try (BootApplication app =
        new BootProject(broker, variant, DatabaseManager.class)
            .transactional()
            .rejectingOutput()
            .start("database-commit-in-transaction")) {
      app.addToOutbox(BootApplication.LARGE);
      assertThatThrownBy(app.bean(variant)::run)
          .extracting(NestedExceptionUtils::getMostSpecificCause)
          .isInstanceOf(RecordTooLargeException.class);
      assertThat(app.outbox()).isEmpty();
      assertThat(app.output()).isEmpty();
    }
  }

  @Test
  void deletionAfterTheKafkaCommitKeepsTheRow(Broker broker) {
    try (BootApplication app =
        new BootProject(broker, TransactionalRelay.class)
            .transactional()
            .rejectingOutput()
            .start()) {
      app.addToOutbox(BootApplication.LARGE);
      assertThatThrownBy(app.bean(TransactionalRelay.class)::run)
          .extracting(NestedExceptionUtils::getMostSpecificCause)
          .isInstanceOf(RecordTooLargeException.class);
      assertThat(app.outbox()).containsExactly(BootApplication.LARGE);
    }
  }

  @Test
  void kafkaManagerDoesNotRollBackSql(Broker broker) {
    try (BootApplication app =
        new BootProject(broker, TwoWritesAndSend.class)
            .transactional()
            .start("transaction-manager-mismatch")) {
      assertThatThrownBy(() -> app.bean(TwoWritesAndSend.class).accept("bad"))
          .isInstanceOf(DataIntegrityViolationException.class);
      assertThat(app.rows()).containsExactly("first");
    }
  }

  @Test
  void primaryDatabaseManagerRollsBackSql(Broker broker) {
    try (BootApplication app =
        new BootProject(broker, TwoWritesAndSend.class, DatabaseManager.class)
            .transactional()
            .start()) {
      assertThatThrownBy(() -> app.bean(TwoWritesAndSend.class).accept("bad"))
          .isInstanceOf(DataIntegrityViolationException.class);
      assertThat(app.rows()).isEmpty();
    }
  }

  @Test
  void jpaAndKafkaManagersAreAmbiguous(Broker broker) {
    try (BootApplication app =
        new BootProject(broker, JpaWithUnnamedManager.class)
            .transactional()
            .withJpa()
            .start("transaction-manager-mismatch")) {
      assertThatThrownBy(() -> app.bean(JpaWithUnnamedManager.class).accept("good"))
          .isInstanceOf(NoUniqueBeanDefinitionException.class);
    }
  }

  @Test
  void namedJpaManagerCommitsBoth(Broker broker) {
    try (BootApplication app =
        new BootProject(broker, JpaWithNamedManager.class).transactional().withJpa().start()) {
      app.bean(JpaWithNamedManager.class).accept("good");
      assertThat(app.rows()).containsExactly("good");
      assertThat(app.output()).containsExactly("good");
    }
  }
}
