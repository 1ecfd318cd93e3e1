package dev.eoslint.stores;

import static java.util.concurrent.TimeUnit.MINUTES;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.eoslint.stores.Surroundings.Client;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.transaction.TransactionStatus;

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
  final class JpaOnPostgresql extends Checks {
    JpaOnPostgresql() {
      super(Server.POSTGRESQL, Client.DATA_JPA);
    }
  }

  @Nested
  final class JdbcOnPostgresql extends Checks {
    JdbcOnPostgresql() {
      super(Server.POSTGRESQL, Client.JDBC_TEMPLATE);
    }
  }

  @Nested
  final class JpaOnMysql extends Checks {
    JpaOnMysql() {
      super(Server.MYSQL, Client.DATA_JPA);
    }
  }

  @Nested
  final class JdbcOnMysql extends Checks {
    JdbcOnMysql() {
      super(Server.MYSQL, Client.JDBC_TEMPLATE);
    }
  }

  @TestInstance(TestInstance.Lifecycle.PER_CLASS)
  abstract static class Checks {
    private final Server server;
    private final Client client;
    private WrittenInbox inbox;

    /** Has connections of its own, and so sees only what is committed. */
    private JdbcTemplate observer;

    Checks(Server server, Client client) {
      this.server = server;
      this.client = client;
    }

    @BeforeAll
    void write(@TempDir Path folder) throws Exception {
      RunningServer running = SERVERS.running(server);
      running.contents().clear();
      String url = server.url(running.port());
      observer = new JdbcTemplate(new DriverManagerDataSource(url));
      inbox = new WrittenInbox(server, client, new DriverManagerDataSource(url), folder);
    }

    @AfterAll
    void close() throws IOException {
      inbox.close();
    }

    @BeforeEach
    void emptyTables() {
      observer.batchUpdate("DELETE FROM payments", "DELETE FROM kafka_inbox");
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
    void tellsIdsApartThatDifferOnlyInCase() throws Exception {
      inbox.once("aB", () -> inbox.pay("first"));

      assertThat(inbox.once("Ab", () -> inbox.pay("second"))).isEqualTo("second");
    }

    @Test
    void writesOnceForTwoConsumersAtOnce() throws Exception {
      FutureTask<String> loser = new FutureTask<>(() -> inbox.once("a", () -> inbox.pay("loser")));

      inbox.once(
          "a",
          () -> {
            startAndAwaitLock(loser);
            return inbox.pay("winner");
          });

      try {
        assertThat(loser.get()).isEqualTo("winner");
      } catch (ExecutionException duplicateKey) {
        assertThat(duplicateKey).rootCause().message().containsIgnoringCase("duplicate");
      }
      assertThat(inbox.once("a", () -> inbox.pay("retry"))).isEqualTo("winner");
      assertThat(rowsOf("payments")).isOne();
    }

    @Test
    void letsTheSecondConsumerWorkIfTheFirstFails() throws Exception {
      FutureTask<String> second =
          new FutureTask<>(() -> inbox.once("a", () -> inbox.pay("second")));
      Callable<String> failing =
          () -> {
            startAndAwaitLock(second);
            throw new IOException(inbox.pay("first"));
          };

      assertThatThrownBy(() -> inbox.once("a", failing)).isInstanceOf(IOException.class);

      assertThat(second.get()).isEqualTo("second");
      assertThat(rowsOf("payments")).isOne();
    }

    @Test
    void rollsBackAndRethrowsEachKindOfFailure() throws Exception {
      for (Throwable failure :
          List.of(new IOException(), new IllegalStateException(), new Error())) {
        assertThatThrownBy(() -> inbox.once("a", payingAndThrowing(failure))).isSameAs(failure);

        assertThat(rowsOf("payments")).as("after %s", failure).isZero();
        assertThat(rowsOf("kafka_inbox")).as("after %s", failure).isZero();
      }
      assertThat(inbox.once("a", () -> inbox.pay("paid"))).isEqualTo("paid");
    }

    @Test
    void commitsWithAnOpenTransaction() throws Exception {
      TransactionStatus open = begin();
      inbox.once("a", () -> inbox.pay("paid"));
      int before = rowsOf("payments") + rowsOf("kafka_inbox");
      inbox.serviceTransaction().getTransactionManager().commit(open);

      assertThat(before).isZero();
      assertThat(rowsOf("payments")).isOne();
      assertThat(rowsOf("kafka_inbox")).isOne();
    }

    @Test
    void rollsBackWithAnOpenTransaction() throws Exception {
      TransactionStatus open = begin();
      inbox.once("a", () -> inbox.pay("paid"));
      inbox.serviceTransaction().getTransactionManager().rollback(open);

      assertThat(rowsOf("payments") + rowsOf("kafka_inbox")).isZero();
    }

    /** A {@code @Transactional} method commits when a checked exception leaves it. */
    @Test
    void keepsAnOpenTransactionFromCommittingHalfOfTheWork() {
      TransactionStatus open = begin();
      assertThatThrownBy(() -> inbox.once("a", payingAndThrowing(new IOException())))
          .isInstanceOf(IOException.class);

      assertThatThrownBy(() -> inbox.serviceTransaction().getTransactionManager().commit(open))
          .hasMessageContaining("rollback-only");
      assertThat(rowsOf("payments") + rowsOf("kafka_inbox")).isZero();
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

    private TransactionStatus begin() {
      return inbox.serviceTransaction().getTransactionManager().getTransaction(null);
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

    /** Starts another consumer, and returns once it waits for a lock or has ended. */
    private void startAndAwaitLock(FutureTask<String> consumer) throws InterruptedException {
      String waiting =
          server == Server.MYSQL
              ? "information_schema.innodb_trx WHERE trx_state = 'LOCK WAIT'"
              : "pg_locks WHERE NOT granted";
      new Thread(consumer).start();
      do {
        // MySQL renews its table only after it was left alone for 100 ms.
        Thread.sleep(200);
      } while (rowsOf(waiting) == 0 && !consumer.isDone());
    }

    private int rowsOf(String table) {
      return observer.queryForObject("SELECT COUNT(*) FROM " + table, Integer.class);
    }
  }
}
