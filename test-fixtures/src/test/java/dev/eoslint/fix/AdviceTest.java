package dev.eoslint.fix;

import static dev.eoslint.fix.FixProject.COMPLETE;
import static dev.eoslint.fix.FixProject.PROPERTIES;
import static dev.eoslint.fix.FixProject.RELAY;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The advice of a finding, and its fix, hold for the place that they are given for. */
final class AdviceTest {

  private static final String AUTO_COMMIT = "auto-commit-in-transactional-loop";
  private static final String BEGIN = "producer.beginTransaction();";
  private static final String COMMIT = "producer.commitTransaction();";
  private static final String OFFSETS =
      "producer.sendOffsetsToTransaction(records.nextOffsets(), consumer.groupMetadata());";
  private static final String PRINT = "for (var each : records) System.out.println(each.value());";
  private static final String MODE = "boolean eos = Boolean.getBoolean(\"eos\");\n";

  @TempDir private Path root;
  private FixProject project;

  @BeforeEach
  void createProject() {
    project = new FixProject(root);
  }

  @Test
  void gapOnAutoCommitSparesTheModeThatNeedsIt() throws Exception {
    loop(
        "if (eos) { TRANSACTION } else { PRINT }",
        COMPLETE.replace("in.put(\"enable", "if (!eos) in.put(\"enable"));

    assertThat(project.result().coverage().gaps())
        .filteredOn(gap -> gap.remedy().contains("enable.auto.commit"))
        .isNotEmpty()
        .allMatch(gap -> gap.remedy().contains("another mode or loop"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "if (eos) { TRANSACTION } else { PRINT }",
        "if (eos) { TRANSACTION } else { records.forEach(it -> System.out.println(it.value())); }",
        "if (!eos) { PRINT continue; } TRANSACTION",
        "PRINT if (eos) { TRANSACTION }",
        "switch (args[0]) { case \"eos\" -> { TRANSACTION } default -> { PRINT } }"
      })
  void autoCommitStaysIfItIsTheOnlyCommitOfAMode(String body) throws Exception {
    loop(body, COMPLETE.replace("false", "true"));

    assertThat(project.fixOf(AUTO_COMMIT)).isEmpty();
    assertThat(project.adviceOf(AUTO_COMMIT)).contains("only in the transactional mode");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "if (eos) { TRANSACTION } else { PRINT consumer.commitSync(); }",
        "PRINT if (!records.isEmpty()) { TRANSACTION }",
        "if (eos) { PRINT } TRANSACTION",
        "if (!eos) { continue; } TRANSACTION"
      })
  void autoCommitGoesIfEveryModeCommits(String body) throws Exception {
    loop(body, COMPLETE.replace("false", "true"));

    assertThat(project.riskOf(AUTO_COMMIT)).isEmpty();
    assertThat(project.adviceOf(AUTO_COMMIT)).isEqualTo("Set enable.auto.commit to false.");
  }

  @Test
  void aMisspelledKeyStaysIfItWouldEndTheCommitsOfAMode() throws Exception {
    loop("if (eos) { TRANSACTION } else { PRINT }", COMPLETE.replace("auto.commit", "auto.comit"));

    assertThat(project.fixOf("misspelled-guarantee-key")).isEmpty();
  }

  @Test
  void autoCommitStaysIfTheTransactionIsOnAnotherCluster() throws Exception {
    project.relay(COMPLETE.replace("false", "true").replace("kafka:", "legacy:"));

    assertThat(project.fixOf(AUTO_COMMIT)).isEmpty();
    assertThat(project.adviceOf(AUTO_COMMIT)).contains("different clusters");
  }

  @ParameterizedTest
  @ValueSource(strings = {"offsets-not-in-transaction", "consumer-commit-in-transactional-loop"})
  void offsetsGoIntoATransactionOnlyOnOneCluster(String rule) throws Exception {
    project
        .relay(COMPLETE)
        .replace(RELAY, OFFSETS, "")
        .replace(RELAY, COMMIT, "consumer.commitSync(); " + COMMIT);
    assertThat(project.adviceOf(rule)).contains("sendOffsetsToTransaction");

    project.replace(
        RELAY, "in.put(\"bootstrap.servers\", \"kafka", "in.put(\"bootstrap.servers\", \"legacy");
    assertThat(project.adviceOf(rule))
        .contains("different clusters")
        .doesNotContain("sendOffsetsToTransaction");
  }

  @Test
  void aSendToAnotherClusterIsNotMovedIntoTheTransaction() throws Exception {
    String copies =
        "var copies = new KafkaProducer<String, String>(Map.<String, Object>of(\"bootstrap.servers\", \"kafka:9093\"));\n";
    project
        .relay(COMPLETE + copies)
        .replace(
            RELAY,
            OFFSETS,
            "copies.send(new ProducerRecord<>(\"copies\", \"all\")).get();\n" + OFFSETS);
    assertThat(project.adviceOf("foreign-producer-in-transaction"))
        .contains("owns the transaction");

    project.replace(RELAY, "kafka:9093", "archive:9092");
    assertThat(project.adviceOf("foreign-producer-in-transaction")).contains("another cluster");
  }

  @Test
  void aSendToAnotherClusterIsNotMovedIntoTheTopology() throws Exception {
    String topology =
        """
        import java.util.Map;
        import java.util.Properties;
        import org.apache.kafka.clients.producer.*;
        import org.apache.kafka.streams.*;

        class Relay {
          public static void main(String[] args) {
            var copies = new KafkaProducer<String, String>(Map.<String, Object>of("bootstrap.servers", "%s:9092"));
            StreamsBuilder builder = new StreamsBuilder();
            builder.<String, String>stream("orders")
                .foreach((key, order) -> copies.send(new ProducerRecord<>("copies", key, order)));
            Properties settings = new Properties();
            settings.put("application.id", "relay");
            settings.put("bootstrap.servers", "kafka:9092");
            new KafkaStreams(builder.build(), settings).start();
          }
        }
        """;
    project.write(RELAY, topology.formatted("kafka"));
    assertThat(project.adviceOf("streams-side-producer")).contains("through the topology");

    project.write(RELAY, topology.formatted("archive"));
    assertThat(project.adviceOf("streams-side-producer")).contains("another cluster");
  }

  @Test
  void aSendThatIsWaitedForIsNotToldToWait() throws Exception {
    project
        .listener(
            """
            org.springframework.jdbc.core.JdbcTemplate jdbc;

            @org.springframework.web.bind.annotation.PostMapping("/refunds")
            public void refund(String id) {
              jdbc.update("insert into refunds (id) values (?)", id);
              try {
                template.send("refunds", id).get();
              } catch (Exception failure) {
                System.err.println(failure);
              }
            }
            """)
        .replace(RELAY, "template.send(\"invoices\", order);", "")
        .write(PROPERTIES, "spring.kafka.bootstrap-servers=kafka:9092\n");
    assertThat(project.adviceOf("unchecked-send")).doesNotContain("get()").contains("propagate");

    project.replace(RELAY, ".get();", ";");
    assertThat(project.adviceOf("unchecked-send")).contains("get()").doesNotContain("binding");
  }

  @Test
  void aRelayThatWaitsIsToldWhenToSettleItsRow() {
    Path relay = Path.of("rules/unchecked-send/fires/relay-logs-and-deletes").toAbsolutePath();

    assertThat(new FixProject(relay).adviceOf("unchecked-send"))
        .contains("after this wait")
        .doesNotContain("get()");
  }

  @Test
  void aMissingKeyOfOneProfileNamesThatProfilesFile() throws Exception {
    project
        .listener("")
        .write(PROPERTIES, "spring.kafka.consumer.group-id=relay\n")
        .write(
            "src/main/resources/application-prod.yml",
            "spring.kafka.producer.transaction-id-prefix: tx-${HOSTNAME}-\n"
                + "spring.kafka.consumer.client-id: relay\n");

    assertThat(project.adviceOf("pipeline-reads-uncommitted"))
        .isEqualTo(
            "In application-prod.yml, set spring.kafka.consumer.isolation-level: read_committed");
  }

  private void loop(String body, String settings) throws Exception {
    String[] around = body.replace("PRINT", PRINT).split("TRANSACTION", -1);
    project
        .relay(MODE + settings)
        .replace(RELAY, BEGIN, around[0] + BEGIN)
        .replace(RELAY, COMMIT, COMMIT + around[1]);
  }
}
