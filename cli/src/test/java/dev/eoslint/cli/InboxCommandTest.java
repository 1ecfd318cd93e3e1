package dev.eoslint.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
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
  void namesTheFilesAndKeepsThemTheSecondTime() {
    Call.Outcome first = run();

    assertThat(first.exitCode()).isZero();
    assertThat(first.out())
        .containsSubsequence(
            "Wrote src/main/resources/schema.sql\n",
            "Wrote src/main/java/shop/KafkaInbox.java\n",
            "warning: Before you deploy, create the table kafka_inbox");
    assertThat(run().out()).startsWith("Kept src/main/java/shop/KafkaInbox.java\n");
  }

  @Test
  void failsIfAFileCannotBeWritten() throws IOException {
    Files.writeString(root.resolve("src/main/resources"), "");

    Call.Outcome outcome = run();
    assertThat(outcome.exitCode()).isEqualTo(3);
    assertThat(outcome.out())
        .startsWith("error: 'src/main/java/shop/KafkaInbox.java' was not added");
  }

  @Test
  void saysWhyItWritesNothing() throws IOException {
    Files.writeString(
        root.resolve("src/main/java/shop/Points.java"), LISTENER.replace("points + 1", "1"));

    assertThat(run().out()).startsWith("Wrote nothing: no finding names an inbox class.");
  }

  private Call.Outcome run() {
    return Call.in(root).with(ScratchProject::linter).run("add-inbox");
  }
}
