package dev.eoslint.proofs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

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
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.NoUniqueBeanDefinitionException;
import org.springframework.core.NestedExceptionUtils;
import org.springframework.dao.DataIntegrityViolationException;

/** Services and relays that write to a database and send. */
@ExtendWith(BrokerExtension.class)
@Tag("slow")
final class DatabaseProofTest {

  @Test
  void recordSurvivesTheRollback(Broker broker) {
    try (BootApplication app = BootProgram.SEND_IN_DATABASE_TRANSACTION.start(broker)) {
      assertThatThrownBy(() -> app.bean(SendInTransaction.class).accept("bad"))
          .isInstanceOf(DataIntegrityViolationException.class);
      assertThat(app.rows()).isEmpty();
      assertThat(app.output()).containsExactly("bad");
    }
  }

  @Test
  void outboxPublishesOnlyWhatIsCommitted(Broker broker) {
    try (BootApplication app = BootProgram.OUTBOX.start(broker)) {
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
    try (BootApplication app = BootProgram.SYNCHRONIZED_WRITES_WITH_REJECTED_SEND.start(broker)) {
      assertThatThrownBy(() -> app.bean(TwoWritesAndSend.class).accept(BootApplication.LARGE))
          .extracting(NestedExceptionUtils::getMostSpecificCause)
          .isInstanceOf(RecordTooLargeException.class);
      assertThat(app.rows()).containsExactly("first", BootApplication.LARGE);
      assertThat(app.output()).isEmpty();
    }
  }

  @Test
  void relayThatDoesNotWaitLosesTheRow(Broker broker) {
    try (BootApplication app = BootProgram.RELAY_WITHOUT_WAIT.start(broker)) {
      app.addToOutbox(BootApplication.LARGE);
      app.bean(RelayWithoutWait.class).run();
      assertThat(app.outbox()).isEmpty();
      assertThat(app.output()).isEmpty();
    }
  }

  @Test
  void relayThatDeletesFirstLosesTheRow(Broker broker) {
    try (BootApplication app = BootProgram.RELAY_DELETING_FIRST.start(broker)) {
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
    try (BootApplication app = BootProgram.WAITING_RELAY.start(broker)) {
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
    try (BootApplication app = BootProgram.withBean(variant).start(broker)) {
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
    try (BootApplication app = BootProgram.TRANSACTIONAL_RELAY.start(broker)) {
      app.addToOutbox(BootApplication.LARGE);
      assertThatThrownBy(app.bean(TransactionalRelay.class)::run)
          .extracting(NestedExceptionUtils::getMostSpecificCause)
          .isInstanceOf(RecordTooLargeException.class);
      assertThat(app.outbox()).containsExactly(BootApplication.LARGE);
    }
  }

  @Test
  void kafkaManagerDoesNotRollBackSql(Broker broker) {
    try (BootApplication app = BootProgram.WRITES_UNDER_KAFKA_MANAGER.start(broker)) {
      assertThatThrownBy(() -> app.bean(TwoWritesAndSend.class).accept("bad"))
          .isInstanceOf(DataIntegrityViolationException.class);
      assertThat(app.rows()).containsExactly("first");
    }
  }

  @Test
  void primaryDatabaseManagerRollsBackSql(Broker broker) {
    try (BootApplication app = BootProgram.WRITES_UNDER_DATABASE_MANAGER.start(broker)) {
      assertThatThrownBy(() -> app.bean(TwoWritesAndSend.class).accept("bad"))
          .isInstanceOf(DataIntegrityViolationException.class);
      assertThat(app.rows()).isEmpty();
    }
  }

  @Test
  void jpaAndKafkaManagersAreAmbiguous(Broker broker) {
    try (BootApplication app = BootProgram.JPA_WITH_UNNAMED_MANAGER.start(broker)) {
      assertThatThrownBy(() -> app.bean(JpaWithUnnamedManager.class).accept("good"))
          .isInstanceOf(NoUniqueBeanDefinitionException.class);
    }
  }

  @Test
  void namedJpaManagerCommitsBoth(Broker broker) {
    try (BootApplication app = BootProgram.JPA_WITH_NAMED_MANAGER.start(broker)) {
      app.bean(JpaWithNamedManager.class).accept("good");
      assertThat(app.rows()).containsExactly("good");
      assertThat(app.output()).containsExactly("good");
    }
  }
}
