package dev.eoslint.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The command says which files it has written, and what is left to do. */
final class InboxCommandTest {
  static final String LISTENER =
      """
      package shop;

      import org.apache.kafka.clients.consumer.ConsumerRecord;
      import org.springframework.jdbc.core.JdbcTemplate;
      import org.springframework.kafka.annotation.KafkaListener;

      @org.springframework.stereotype.Component
      class Points {
        @org.springframework.beans.factory.annotation.Autowired JdbcTemplate jdbc;

        @KafkaListener(topics = "visits", groupId = "points")
        void add(ConsumerRecord<String, String> visit) {
          jdbc.update("UPDATE customers SET points = points + 1 WHERE id = ?", visit.key());
        }
      }
      """;

  @TempDir private Path root;

  @BeforeEach
  void writeListener() throws IOException {
    Files.createDirectories(root.resolve("src/main/java/shop"));
    Files.writeString(root.resolve("src/main/java/shop/Points.java"), LISTENER);
  }

  @Test
  void printsTheTableForANewAndAKeptClass() {
    String rest =
        """
        src/main/java/shop/KafkaInbox.java
        The application does not start without this table:
        CREATE TABLE kafka_inbox (id VARCHAR(255) NOT NULL PRIMARY KEY, outcome VARCHAR(4000), stored_at_millis NUMERIC(19) NOT NULL);
        CREATE INDEX kafka_inbox_stored_at ON kafka_inbox (stored_at_millis);
        In a script that runs at every start, such as schema.sql, use this instead:
        CREATE TABLE IF NOT EXISTS kafka_inbox (id VARCHAR(255) NOT NULL PRIMARY KEY, outcome VARCHAR(4000), stored_at_millis NUMERIC(19) NOT NULL, UNIQUE (stored_at_millis, id));
        Now call the class as the findings show.
        """;
    Call.Outcome first = run();

    assertThat(first.exitCode()).isZero();
    assertThat(first.out()).isEqualTo("Wrote " + rest);
    assertThat(run().out()).isEqualTo("Kept " + rest);
  }

  @Test
  void saysThatHibernatesSchemaNeedsNoScript() throws IOException {
    Files.writeString(
        root.resolve("src/main/java/shop/Points.java"),
        LISTENER.replace("jdbc;", "jdbc; jakarta.persistence.EntityManager entities;"));

    assertThat(run().out()).contains("table, unless Hibernate's ddl-auto is update or create:\n");
  }

  @Test
  void writesTheNamedMigrationOnlyOnce() {
    assertThat(run("--migration", "db/V2.sql").out()).startsWith("Wrote db/V2.sql\nWrote src/");
    assertThat(root.resolve("db/V2.sql")).content().contains("CREATE TABLE", "CREATE INDEX");

    Call.Outcome again = run("--migration", "db/V2.sql");
    assertThat(again.exitCode()).isEqualTo(3);
    assertThat(again.out()).isEqualTo("error: 'db/V2.sql' was not added: it exists already.\n");
  }

  @Test
  void saysWhyItWritesNothing() throws IOException {
    Files.writeString(
        root.resolve("src/main/java/shop/Points.java"), LISTENER.replace("points + 1", "1"));

    assertThat(run().out()).startsWith("Wrote nothing: no finding names an inbox class.");
  }

  private Call.Outcome run(String... options) {
    return Call.in(root)
        .with(ScratchProject::linter)
        .run(Stream.concat(Stream.of("add-inbox"), Stream.of(options)).toArray(String[]::new));
  }
}
