package dev.eoslint.stores;

import static java.util.concurrent.TimeUnit.MINUTES;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.zaxxer.hikari.HikariDataSource;
import dev.eoslint.stores.InboxService.Form;
import dev.eoslint.stores.WrittenInbox.Hall;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.FutureTask;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.header.internals.RecordHeaders;
import org.apache.kafka.common.record.TimestampType;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.NullSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.dao.DataIntegrityViolationException;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.kafka.support.KafkaUtils;
import org.springframework.orm.ObjectOptimisticLockingFailureException;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.TransactionStatus;
import org.springframework.transaction.support.DefaultTransactionDefinition;

/** Calls the class that {@code eoslint add-inbox} writes, in its forms for JPA and for JDBC. */
@Tag("slow")
@Timeout(value = 3, unit = MINUTES)
final class InboxClassTest {

  private static final Servers SERVERS = new Servers();

  @AfterAll
  static void stopServers() throws IOException, InterruptedException {
    SERVERS.stop();
  }

  @Nested
  final class JpaOnPostgresql extends ServerChecks {
    JpaOnPostgresql() {
      super(Server.POSTGRESQL, Form.JPA);
    }
  }

  @Nested
  final class JdbcOnPostgresql extends ServerChecks {
    JdbcOnPostgresql() {
      super(Server.POSTGRESQL, Form.JDBC);
    }
  }

  @Nested
  final class JpaOnMysql extends ServerChecks {
    JpaOnMysql() {
      super(Server.MYSQL, Form.JPA);
    }
  }

  @Nested
  final class JdbcOnMysql extends ServerChecks {
    JdbcOnMysql() {
      super(Server.MYSQL, Form.JDBC);
    }
  }

  @Nested
  final class JpaOnH2 extends Checks {
    JpaOnH2() {
      super(Form.JPA);
    }
  }

  @Nested
  final class JdbcOnH2 extends Checks {
    JdbcOnH2() {
      super(Form.JDBC);
    }
  }

  /** What holds for one consumer. */
  @TestInstance(TestInstance.Lifecycle.PER_CLASS)
  abstract static class Checks {
    private final Form form;
    private final HikariDataSource pool = new HikariDataSource();
    private TransactionStatus open;
    InboxService service;
    WrittenInbox inbox;

    /** Has connections of its own, and so sees only what is committed. */
    JdbcTemplate observer;

    Checks(Form form) {
      this.form = form;
    }

    /** Returns the address of the database. */
    String url() throws Exception {
      return "jdbc:h2:mem:inbox;DB_CLOSE_DELAY=-1";
    }

    boolean isJpa() {
      return form == Form.JPA;
    }

    @BeforeAll
    void write(@TempDir Path folder) throws Exception {
      observer = new JdbcTemplate(new DriverManagerDataSource(url()));
      pool.setJdbcUrl(url());
      pool.setMinimumIdle(0);
      service = InboxService.write(form, "3.5.6", "", folder);
      inbox = new WrittenInbox(service, form, pool);
    }

    @AfterAll
    void close() throws IOException {
      inbox.close();
      pool.close();
    }

    @BeforeEach
    void createTables() {
      observer.execute("DROP TABLE IF EXISTS payments, halls, kafka_inbox");
      observer.batchUpdate(
          "CREATE TABLE payments (amount INT)",
          "CREATE TABLE halls (id INT PRIMARY KEY, seats INT UNIQUE, version INT)",
          "INSERT INTO halls VALUES (1, 10, 0), (2, 20, 0)");
      service.migration().forEach(observer::execute);
    }

    @AfterEach
    void leaveNoState() {
      KafkaUtils.clearConsumerGroupId();
      if (open != null && !open.isCompleted()) {
        inbox.serviceTransaction().getTransactionManager().rollback(open);
      }
    }

    @Test
    void returnsTheStoredOutcomeInARetry() throws Exception {
      assertThat(inbox.once("a", () -> inbox.pay("paid"))).isEqualTo("paid");
      assertThat(inbox.once("a", () -> inbox.pay("declined"))).isEqualTo("paid");

      assertThat(rowsOf("payments")).isOne();
    }

    @Test
    void remembersWorkWithoutAnOutcome() throws Exception {
      assertThat(inbox.once("a", () -> inbox.pay(null))).isNull();
      assertThat(inbox.once("a", () -> inbox.pay("paid"))).isNull();

      assertThat(rowsOf("payments")).isOne();
    }

    @Test
    void makesWritesOnceForARecordAndForAnEvent() throws Exception {
      for (Object source : List.of(record("in", 0, 0, 0), "a", record("in", 0, 0, 0), "a")) {
        inbox.runOnce(source, "bill", () -> inbox.pay(null));
      }

      assertThat(rowsOf("payments")).isEqualTo(2);
    }

    @ParameterizedTest
    @NullSource
    @ValueSource(strings = {"", " \t"})
    void refusesAnEventWithoutAnId(String id) {
      assertThatThrownBy(() -> inbox.once(id, () -> inbox.pay("paid")))
          .isInstanceOf(IllegalArgumentException.class);

      assertNothingIsStored();
    }

    @Test
    void tellsIdsApartThatDifferOnlyInCaseAccentsOrBlanks() throws Exception {
      List<String> ids = List.of("ab", "aB", "Ab", "áb", "àb", "ab ", "ab  ", "ss", "ß");
      for (String id : ids) {
        assertThat(inbox.once(id, () -> id)).isEqualTo(id);
      }
      for (String id : ids) {
        assertThat(inbox.once(id, () -> "again")).isEqualTo(id);
      }
    }

    @Test
    void tellsStepsGroupsAndEachPartOfAPositionApart() throws Exception {
      List<ConsumerRecord<?, ?>> records =
          List.of(
              record("in", 1, 11, 5),
              record("other", 1, 11, 5),
              record("in", 11, 1, 5),
              record("in", 2, 11, 5),
              record("in", 1, 12, 5),
              record("in", 1, 11, 6));
      for (String group : List.of("billing", "audit", "billing")) {
        KafkaUtils.setConsumerGroupId(group);
        for (String step : List.of("debit", "count")) {
          inbox.runOnce("a", step, () -> inbox.pay(null));
          for (ConsumerRecord<?, ?> record : records) {
            inbox.runOnce(record, step, () -> inbox.pay(null));
          }
        }
      }

      // An event's id holds no group.
      assertThat(rowsOf("payments")).isEqualTo(2 * 2 * records.size() + 2);
    }

    @Test
    void refusesAnIdOrOutcomeThatIsTooLong() throws Exception {
      assertThatThrownBy(() -> inbox.once("a".repeat(255), () -> inbox.pay("paid")))
          .isInstanceOf(DataIntegrityViolationException.class);
      assertThatThrownBy(() -> inbox.once("a", () -> inbox.pay("x".repeat(4001))))
          .isInstanceOf(DataIntegrityViolationException.class);
      assertNothingIsStored();

      inbox.once("a", () -> "x".repeat(4000));
      assertThat(inbox.once("a", () -> "again")).hasSize(4000);
    }

    @Test
    void rollsBackAndRethrowsEachKindOfFailure() throws Exception {
      for (Throwable failure : failures()) {
        assertThatThrownBy(() -> inbox.once("a", payingAndThrowing(failure))).isSameAs(failure);

        assertNothingIsStored();
      }
      assertThat(inbox.once("a", () -> inbox.pay("paid"))).isEqualTo("paid");
    }

    @Test
    void doesNotTakeADuplicateKeyOfTheWorkForAKnownId() {
      Callable<String> work =
          () -> inbox.pay("paid") + inbox.jdbc().update("INSERT INTO halls VALUES (1, 30, 0)");

      assertThatThrownBy(() -> inbox.once("a", work))
          .isInstanceOf(DataIntegrityViolationException.class);
      assertNothingIsStored();
    }

    @Test
    @EnabledIf("isJpa")
    void throwsSpringsExceptionForAViolationAtTheCommit() {
      Callable<String> work =
          () -> {
            inbox.pay("paid");
            inbox.entityManager().find(Hall.class, 1).seats = 20;
            return "paid";
          };

      assertThatThrownBy(() -> inbox.once("a", work))
          .isInstanceOf(DataIntegrityViolationException.class);
      assertNothingIsStored();
    }

    @Test
    @EnabledIf("isJpa")
    void throwsSpringsExceptionForAStaleVersionAtTheCommit() {
      Callable<String> work =
          () -> {
            inbox.pay("paid");
            inbox.entityManager().find(Hall.class, 1).seats = 11;
            observer.update("UPDATE halls SET version = 1");
            return "paid";
          };

      assertThatThrownBy(() -> inbox.once("a", work))
          .isInstanceOf(ObjectOptimisticLockingFailureException.class);
      assertNothingIsStored();
    }

    @Test
    void commitsWithAnOpenTransaction() throws Exception {
      begin(TransactionDefinition.ISOLATION_DEFAULT);
      inbox.once("a", () -> inbox.pay("paid"));
      assertNothingIsStored();
      commit();

      assertThat(rowsOf("payments")).isOne();
      assertThat(rowsOf("kafka_inbox")).isOne();
    }

    @Test
    void rollsBackWithAnOpenTransaction() throws Exception {
      begin(TransactionDefinition.ISOLATION_DEFAULT);
      inbox.once("a", () -> inbox.pay("paid"));
      inbox.serviceTransaction().getTransactionManager().rollback(open);

      assertNothingIsStored();
    }

    /** A {@code @Transactional} method commits after a checked exception or a caught one. */
    @Test
    void leavesTheCommitAfterAFailureToTheOwnerAndForgetsTheId() {
      begin(TransactionDefinition.ISOLATION_DEFAULT);
      inbox.pay("before");
      for (Throwable failure : failures()) {
        assertThatThrownBy(() -> inbox.once("a", payingAndThrowing(failure))).isSameAs(failure);
      }
      assertThat(open.isRollbackOnly()).isFalse();
      commit();

      assertThat(rowsOf("payments")).isEqualTo(1 + failures().size());
      assertThat(rowsOf("kafka_inbox")).isZero();
    }

    @Test
    void leavesAnOpenTransactionUsableAfterAKnownId() throws Exception {
      inbox.once("a", () -> "first");
      begin(TransactionDefinition.ISOLATION_DEFAULT);
      inbox.pay("before");
      assertThat(inbox.once("a", () -> inbox.pay("again"))).isEqualTo("first");
      inbox.pay("after");
      commit();

      assertThat(rowsOf("payments")).isEqualTo(2);
    }

    /** PostgreSQL has locks for only some thousand savepoints that were not released. */
    @Test
    void takesALargeBatchInOneTransaction() throws Exception {
      begin(TransactionDefinition.ISOLATION_DEFAULT);
      for (int index = 0; index < 7000; index++) {
        inbox.once("e" + index, () -> "done");
      }
      commit();

      assertThat(rowsOf("kafka_inbox")).isEqualTo(7000);
    }

    @Test
    void keepsTheIsolationLevelOfAnOpenTransaction() throws Exception {
      begin(TransactionDefinition.ISOLATION_SERIALIZABLE);

      assertThat(
              inbox.once("a", () -> "" + inbox.jdbc().execute(Connection::getTransactionIsolation)))
          .isEqualTo("" + Connection.TRANSACTION_SERIALIZABLE);
    }

    @Test
    void purgesOnlyOldIds() throws Exception {
      inbox.once("old", () -> "first");
      observer.update(
          "UPDATE kafka_inbox SET stored_at_millis = stored_at_millis - ?",
          Duration.ofDays(8).toMillis());
      inbox.once("new", () -> "first");

      assertThat(inbox.purge(Duration.ofDays(7))).isOne();

      assertThat(inbox.once("old", () -> "again")).isEqualTo("again");
      assertThat(inbox.once("new", () -> "again")).isEqualTo("first");
    }

    @Test
    void refusesToStartUntilTheRepeatableStatementHasRun() throws Exception {
      observer.execute("DROP TABLE kafka_inbox");
      assertThatThrownBy(inbox::start).message().contains(service.migration());

      for (String outcome : List.of("first", "again")) {
        observer.execute(service.repeatable());
        inbox.start();
        assertThat(inbox.once("a", () -> outcome)).isEqualTo("first");
      }
    }

    void begin(int isolation) {
      DefaultTransactionDefinition definition = new DefaultTransactionDefinition();
      definition.setIsolationLevel(isolation);
      open = inbox.serviceTransaction().getTransactionManager().getTransaction(definition);
    }

    void commit() {
      inbox.serviceTransaction().getTransactionManager().commit(open);
    }

    int rowsOf(String table) {
      return observer.queryForObject("SELECT COUNT(*) FROM " + table, Integer.class);
    }

    private void assertNothingIsStored() {
      assertThat(rowsOf("payments")).as("payments").isZero();
      assertThat(rowsOf("kafka_inbox")).as("ids").isZero();
    }

    private Callable<String> payingAndThrowing(Throwable failure) {
      return () -> {
        inbox.pay("paid");
        if (failure instanceof Error error) {
          throw error;
        }
        throw (Exception) failure;
      };
    }

    private static List<Throwable> failures() {
      return List.of(new IOException(), new IllegalStateException(), new Error());
    }

    private static ConsumerRecord<?, ?> record(
        String topic, int partition, long offset, long timestamp) {
      return new ConsumerRecord<>(
          topic,
          partition,
          offset,
          timestamp,
          TimestampType.CREATE_TIME,
          0,
          0,
          "key",
          "value",
          new RecordHeaders(),
          Optional.empty());
    }
  }

  /** What holds for several consumers at once, and for tables of an earlier release. */
  abstract static class ServerChecks extends Checks {
    private final Server server;

    ServerChecks(Server server, Form form) {
      super(form);
      this.server = server;
    }

    @Override
    String url() throws Exception {
      return server.url(SERVERS.running(server).port());
    }

    @Test
    void givesTheSecondConsumerTheOutcomeOfTheFirst() throws Exception {
      FutureTask<String> loser = new FutureTask<>(() -> inbox.once("a", () -> inbox.pay("loser")));

      inbox.once(
          "a",
          () -> {
            assertThat(waitsForLock(loser, 1)).isTrue();
            return inbox.pay("winner");
          });

      assertThat(loser.get()).isEqualTo("winner");
      assertThat(rowsOf("payments")).isOne();
    }

    @Test
    void letsTheSecondConsumerWorkIfTheFirstFails() throws Exception {
      FutureTask<String> second =
          new FutureTask<>(() -> inbox.once("a", () -> inbox.pay("second")));
      Callable<String> failing =
          () -> {
            assertThat(waitsForLock(second, 1)).isTrue();
            throw new IOException(inbox.pay("first"));
          };

      assertThatThrownBy(() -> inbox.once("a", failing)).isInstanceOf(IOException.class);

      assertThat(second.get()).isEqualTo("second");
      assertThat(rowsOf("payments")).isOne();
    }

    @Test
    void letsWorkSeeWhatWasCommittedBeforeItGotItsLock() throws Exception {
      Callable<String> counting =
          () -> {
            inbox.jdbc().queryForList("SELECT id FROM halls WHERE id = 1 FOR UPDATE");
            return inbox.jdbc().queryForObject("SELECT COUNT(*) FROM payments", String.class);
          };
      FutureTask<String> second = new FutureTask<>(() -> inbox.once("b", counting));

      inbox.once(
          "a",
          () -> {
            counting.call();
            assertThat(waitsForLock(second, 1)).isTrue();
            return inbox.pay("first");
          });

      assertThat(second.get()).isEqualTo("1");
    }

    /** In each round, all three are in their work at once, one fails, and all deliver again. */
    @Test
    void letsThreeConsumersWithNeighboringIdsWorkAtOnce() throws Exception {
      CyclicBarrier together = new CyclicBarrier(3);
      List<FutureTask<Void>> consumers = new ArrayList<>();
      for (int consumer : List.of(0, 1, 2)) {
        consumers.add(new FutureTask<>(() -> consume(consumer, together)));
        new Thread(consumers.get(consumer)).start();
      }
      for (FutureTask<Void> consumer : consumers) {
        consumer.get();
      }

      assertThat(rowsOf("payments")).isEqualTo(3 * 60);
    }

    /** A lock on the last old row holds the purge up while it has all its other locks. */
    @ParameterizedTest
    @ValueSource(ints = {1, 90, 100})
    void blocksNoConsumerWhileItPurges(int percentOld) throws Exception {
      int old = 20 * percentOld;
      long now = System.currentTimeMillis();
      observer.execute(
          IntStream.range(0, 2000)
              .mapToObj(index ->
                  "('Billing.bill:%d', 'done', %d)"
                      .formatted(1000 + index, index < old ? index : now))
              .collect(Collectors.joining(", ", "INSERT INTO kafka_inbox VALUES ", "")));
      observer.execute(server == Server.MYSQL ? "ANALYZE TABLE kafka_inbox" : "ANALYZE");
      FutureTask<Integer> purge = new FutureTask<>(() -> inbox.purge(Duration.ofDays(7)));
      FutureTask<String> consumer =
          new FutureTask<>(() -> {
            for (String id : List.of("0", "1010a", "2500a", "z")) {
              inbox.once(id, () -> inbox.pay("paid"));
            }
            return "done";
          });

      begin(TransactionDefinition.ISOLATION_DEFAULT);
      inbox
          .jdbc()
          .queryForList(
              "SELECT id FROM kafka_inbox WHERE id = ? FOR UPDATE", "Billing.bill:" + (999 + old));
      assertThat(waitsForLock(purge, 1)).isTrue();
      boolean blocked = waitsForLock(consumer, 2);
      commit();

      assertThat(purge.get()).isEqualTo(old);
      assertThat(consumer.get()).isEqualTo("done");
      assertThat(blocked).isFalse();
    }

    @Test
    void findsTheRowsOfATableThatAnEarlierReleaseHasWritten() throws Exception {
      String known = UUID.randomUUID().toString();
      observer.batchUpdate(
          "DROP TABLE kafka_inbox",
          "CREATE TABLE kafka_inbox (id VARCHAR(255) %s NOT NULL PRIMARY KEY, outcome VARCHAR(4000), stored_at_millis NUMERIC(19) NOT NULL)"
              .formatted(server == Server.MYSQL ? "COLLATE utf8mb4_bin" : ""),
          "INSERT INTO kafka_inbox VALUES ('Billing.bill:%s', 'paid', 1)".formatted(known));
      inbox.start();

      assertThat(inbox.once(known, "Billing.bill", () -> "again")).isEqualTo("paid");
      assertThat(inbox.once("new", () -> "first")).isEqualTo("first");
      assertThat(inbox.once("new", () -> "again")).isEqualTo("first");
      assertThat(inbox.purge(Duration.ofDays(7))).isOne();
    }

    private Void consume(int consumer, CyclicBarrier together) throws Exception {
      for (int round = 0; round < 60; round++) {
        String id = "e" + round + "-" + consumer;
        boolean fails = round % 3 == consumer;
        try {
          inbox.once(
              id,
              () -> {
                // The limit only ends a hang.
                together.await(1, MINUTES);
                if (fails) {
                  throw new IOException();
                }
                return inbox.pay("paid");
              });
        } catch (IOException intended) {
          assertThat(fails).isTrue();
        }
        inbox.once(id, () -> inbox.pay("paid"));
      }
      return null;
    }

    /** Starts a task, and returns whether it waits as the last of so many, or else has ended. */
    private boolean waitsForLock(FutureTask<?> task, int waiters) throws InterruptedException {
      String waiting =
          server == Server.MYSQL
              ? "information_schema.innodb_trx WHERE trx_state = 'LOCK WAIT'"
              : "pg_locks WHERE NOT granted";
      new Thread(task).start();
      do {
        // MySQL renews its table only after it was left alone for 100 ms.
        Thread.sleep(200);
      } while (rowsOf(waiting) < waiters && !task.isDone());
      return !task.isDone();
    }
  }
}
