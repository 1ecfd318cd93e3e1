package dev.eoslint.cli;

import static dev.eoslint.cli.ScratchProject.BASELINE;
import static dev.eoslint.cli.ScratchProject.RELAY;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A finding that stands for several places treats each of them as a finding of its own. */
final class RepeatedMistakeTest {

  private static final String HAND_OFF = "pool.execute(() -> jdbc.update(\"%s\", id));";
  private static final String FIRST = HAND_OFF.formatted("DELETE FROM carts WHERE id = ?");
  private static final String SECOND = HAND_OFF.formatted("DELETE FROM holds WHERE id = ?");
  private static final String SILENCED =
      " // eoslint:ignore[auto-commit-with-async-processing] a nightly job catches up";
  private static final Pattern FINGERPRINT = Pattern.compile("\"fingerprint\": \"(\\w+)\"");

  private ScratchProject project;

  @BeforeEach
  void createProject(@TempDir Path folder) throws IOException {
    project = ScratchProject.create(folder);
    listener(FIRST, SECOND);
  }

  @Test
  void reportsTheFirstPlaceAndNamesTheOther() {
    assertThat(project.run().out().lines())
        .singleElement()
        .asString()
        .contains("Relay.java:11:", "It also applies to line 15.");
  }

  @Test
  void keepsTheSameMistakeOfTwoListenersApart() throws IOException {
    project.replace(RELAY, "    release(id);", "");
    project.replace(RELAY, "  void release", "  @KafkaListener(topics = \"freed\") void release");

    assertThat(lines()).containsExactly("11", "15");
  }

  @Test
  void foldsTheCatchBlocksOfAMethodOnlyAroundTheSameCall() throws IOException {
    String attempt = "try { jdbc.%s(\"UPDATE %s SET paid = true\"); } catch (Exception e) { }\n";
    listener(
        attempt.formatted("update", "carts")
            + attempt.formatted("update", "holds")
            + attempt.formatted("execute", "quotes"),
        "");

    assertThat(lines("--fail-on=info")).containsExactly("11", "13");
  }

  @Test
  void foldsACallOnlyWithinItsMethod() throws IOException {
    String count = "jdbc.update(\"UPDATE totals SET sold = sold + 1 WHERE id = ?\", id);";
    listener(count + "\n" + count, count);

    assertThat(lines("--fail-on=info")).containsExactly("11", "16");
  }

  @Test
  void foldsALocalBatchIntoTheCommitThatComesBeforeItsWork() throws IOException {
    project.write(
        RELAY,
        """
        import java.time.Duration;
        import java.util.*;
        import org.apache.kafka.clients.consumer.*;

        class Relay {
          static org.springframework.jdbc.core.JdbcTemplate jdbc;

          public static void main(String[] args) {
            KafkaConsumer<String, String> consumer =
                new KafkaConsumer<>(Map.of("group.id", "carts", "enable.auto.commit", "false"));
            consumer.subscribe(List.of("orders"));
            while (true) {
              List<String> ids = new ArrayList<>();
              long deadline = System.currentTimeMillis() + 5000;
              do {
                for (ConsumerRecord<String, String> order : consumer.poll(Duration.ofSeconds(1))) {
                  ids.add(order.value());
                }
              } while (ids.size() < 100 && System.currentTimeMillis() < deadline);
              consumer.commitSync();
              for (String id : ids) {
                jdbc.update("DELETE FROM carts WHERE id = ?", id);
              }
            }
          }
        }
        """);

    assertThat(project.run().out().lines())
        .singleElement()
        .asString()
        .contains("Relay.java:20:", "It also applies to line 17.");
  }

  @Test
  void suppressionSilencesOnlyItsOwnPlace() throws IOException {
    listener(FIRST + SILENCED, SECOND);
    assertThat(lines()).containsExactly("15");

    listener(FIRST, SECOND + SILENCED);
    assertThat(lines()).containsExactly("11");

    listener(FIRST + SILENCED, SECOND + SILENCED);
    assertThat(lines()).isEmpty();
  }

  @Test
  void baselineHasAnEntryForEachPlace() throws IOException {
    assertThat(project.run("baseline").err()).contains("2 entries");

    assertThat(project.run().err()).contains("No new findings, 2 in the baseline.");
    assertThat(project.run("baseline", "--prune").err()).contains("0 removed");
    assertThat(project.read(BASELINE)).contains("Relay.onOrder", "Relay.release");
  }

  @Test
  void repetitionThatTheBaselineLacksIsNewAtItsOwnPlace() throws IOException {
    listener(FIRST, "");
    assertThat(project.run("baseline").err()).contains("1 entry");
    listener(FIRST, SECOND);

    assertThat(lines()).containsExactly("15");
  }

  @Test
  void repetitionThatAChangeAddsIsNewAtItsOwnPlace() throws Exception {
    listener(FIRST, "");
    project.git("init", "-qb", "main");
    project.commit();
    listener(FIRST, SECOND);
    assertThat(lines("--changed-since=main")).containsExactly("15");

    project.commit();
    listener(FIRST + SILENCED, SECOND);
    assertThat(lines("--changed-since=main")).isEmpty();
  }

  @Test
  void foldingRenamesNoLaterFindingOnAnEqualLine() throws IOException {
    String other = "  @KafkaListener(topics = \"freed\") void onFreed(String id) {\n%s\n}\n";
    listener(FIRST, FIRST);
    project.replace(RELAY, "  // more\n", other.formatted(FIRST));
    List<String> folded = fingerprints();
    project.replace(RELAY, "    release(id);", "");
    project.replace(RELAY, "  void release", "  @KafkaListener(topics = \"held\") void release");
    List<String> apart = fingerprints();

    assertThat(apart).hasSize(3);
    assertThat(folded).containsExactly(apart.get(0), apart.get(2));
  }

  private List<String> fingerprints() {
    return FINGERPRINT
        .matcher(project.run("--format", "json").out())
        .results()
        .map(match -> match.group(1))
        .toList();
  }

  private List<String> lines(String... arguments) {
    Call.Outcome outcome = project.run(arguments);
    assertThat(outcome.exitCode()).as(outcome.err()).isBetween(0, 1);
    return outcome.out().lines().map(line -> line.split(":", -1)[1]).toList();
  }

  private void listener(String first, String second) throws IOException {
    project.write(
        RELAY,
        """
        import java.util.concurrent.*;
        import org.springframework.jdbc.core.JdbcTemplate;
        import org.springframework.kafka.annotation.KafkaListener;

        @org.springframework.stereotype.Component
        class Relay {
          final ExecutorService pool = Executors.newFixedThreadPool(4);
          @org.springframework.beans.factory.annotation.Autowired JdbcTemplate jdbc;

          @KafkaListener(topics = "orders") void onOrder(String id) {
            %s
            release(id);
          }
          void release(String id) {
            %s
          }
          // more
        }
        """
            .formatted(first, second));
  }
}
