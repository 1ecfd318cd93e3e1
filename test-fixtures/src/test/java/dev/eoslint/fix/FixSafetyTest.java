package dev.eoslint.fix;

import static dev.eoslint.fix.FixProject.COMPLETE;
import static dev.eoslint.fix.FixProject.PROPERTIES;
import static dev.eoslint.fix.FixProject.RELAY;
import static dev.eoslint.fix.FixProject.WITHOUT_ISOLATION;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Which fixes are safe, unsafe, or not offered. */
final class FixSafetyTest {

  @TempDir private Path root;
  private FixProject project;

  @BeforeEach
  void createProject() {
    project = new FixProject(root);
  }

  private static final String AUTO_COMMIT = "auto-commit-in-transactional-loop";
  private static final String ISOLATION = "pipeline-reads-uncommitted";
  private static final String PREFIX =
      "spring.kafka.producer.transaction-id-prefix=tx-${HOSTNAME}-\n";

  private static final String SHARED =
      """
      static Properties shared() {
        Properties base = new Properties();
        base.put("bootstrap.servers", "kafka:9092");
        base.put("enable.auto.commit", "true");
        return base;
      }

      public static void audit() {
        Properties own = shared();
        own.put("group.id", "audit");
        var reader = new KafkaConsumer<String, String>(own);
        reader.subscribe(List.of("logins"));
        while (true) {
          reader.poll(Duration.ofSeconds(1)).forEach(System.out::println);
        }
      }
      """;

  private static final String SECOND_LISTENER =
      """
      @KafkaListener(topics = "refunds", groupId = "refunds")
      void refund(String refund) {
        template.send("credits", refund);
      }
      """;

  @Test
  void aValueInSharedSettingsIsChangedOnlyOnRequest() throws Exception {
    project.relay("Properties in = shared();\nin.put(\"group.id\", \"relay\");", SHARED);

    assertThat(project.riskOf(AUTO_COMMIT))
        .get()
        .asString()
        .startsWith("The change also reaches the consumer at " + RELAY);
    assertThat(project.fixed(RELAY)).contains("\"enable.auto.commit\", \"true\"");
    assertThat(project.fixedUnsafely(RELAY)).contains("\"enable.auto.commit\", \"false\"");
  }

  @Test
  void aFixThatRevealsAnInfoIsApplied() throws Exception {
    project.write(
        RELAY,
        """
        import java.util.Properties;
        import org.apache.kafka.clients.producer.KafkaProducer;
        import org.apache.kafka.clients.producer.ProducerRecord;

        class Relay {
          public static void main(String[] args) {
            Properties out = new Properties();
            out.put("bootstrap.servers", "kafka:9092");
            out.put("acks", "0");
            try (var producer = new KafkaProducer<String, String>(out)) {
              producer.send(new ProducerRecord<>("invoices", args[0]));
            }
          }
        }
        """);

    assertThat(project.fixedUnsafely(RELAY)).contains("\"acks\", \"all\"");
    assertThat(project.fixOf("unchecked-send")).isEmpty();
  }

  @Test
  void aMissingKeyGoesToTheClientsOwnPart() throws Exception {
    project.relay("Properties in = shared();\nin.put(\"group.id\", \"relay\");", SHARED);

    assertThat(project.fixed(RELAY))
        .containsOnlyOnce("isolation.level")
        .contains("in.put(\"isolation.level\"");
  }

  @Test
  void aMapThatIsUsedAgainWithAnotherGroupIsShared() throws Exception {
    project
        .relay(WITHOUT_ISOLATION)
        .replace(
            RELAY,
            "    Properties out",
            "in.put(\"group.id\", \"audit\");\nvar audit = new KafkaConsumer<>(in);\nProperties out");

    assertThat(project.riskOf(ISOLATION)).isPresent();
  }

  @Test
  void aProducerIsIndifferentToAConsumersKey() throws Exception {
    project
        .relay(WITHOUT_ISOLATION)
        .replace(RELAY, "Properties out = new Properties()", "Properties out = in");

    assertThat(project.riskOf(ISOLATION)).isEmpty();
  }

  @Test
  void equalConsumersFromOneFactoryAreTwoClients() throws Exception {
    project
        .relay(
            "",
            """
            static KafkaConsumer<String, String> create() {
              %s
              return new KafkaConsumer<>(in);
            }

            public static void audit() {
              var reader = create();
              reader.subscribe(List.of("logins"));
              while (true) {
                reader.poll(Duration.ofSeconds(1)).forEach(System.out::println);
              }
            }
            """
                .formatted(COMPLETE.replace("false", "true")))
        .replace(RELAY, "new KafkaConsumer<String, String>(in)", "create()");

    assertThat(project.riskOf(AUTO_COMMIT)).isPresent();
  }

  @Test
  void aPropertyIsSafeIfEveryListenerNeedsIt() throws Exception {
    project.listener(SECOND_LISTENER).write(PROPERTIES, PREFIX);

    assertThat(project.fixed(PROPERTIES))
        .isEqualTo(PREFIX + "spring.kafka.consumer.isolation-level=read_committed\n");
  }

  @Test
  void aPropertyIsUnsafeIfAnotherListenerDoesNotNeedIt() throws Exception {
    project
        .listener(
            SECOND_LISTENER.replace(
                "template.send(\"credits\", refund)", "System.out.println(refund)"))
        .write(PROPERTIES, PREFIX);

    assertThat(project.riskOf(ISOLATION)).isPresent();
  }

  @Test
  void aPropertyIsUnsafeIfAnotherListenerSuppressesTheFinding() throws Exception {
    project
        .listener(
            "// eoslint:ignore["
                + ISOLATION
                + "] aborted refunds are reported too\n"
                + SECOND_LISTENER)
        .write(PROPERTIES, PREFIX);

    assertThat(project.riskOf(ISOLATION)).isPresent();
  }

  @Test
  void aCommonPropertyIsUnsafeIfKafkaStreamsGetsItToo() throws Exception {
    project
        .listener("")
        .write(
            "src/main/java/Totals.java",
            "import org.apache.kafka.streams.StreamsBuilder; class Totals { void add(StreamsBuilder builder) { builder.stream(\"in\").to(\"out\"); } }")
        .write(
            PROPERTIES,
            PREFIX
                + "spring.kafka.properties.acks=1\nspring.kafka.streams.application-id=totals\n");

    assertThat(project.riskOf("transactional-producer-config-conflict"))
        .get()
        .asString()
        .contains("Streams application");
  }

  @Test
  void aPlaceholderStaysIfAnotherKeyReadsItToo() throws Exception {
    project
        .listener("")
        .write(
            PROPERTIES,
            PREFIX
                + """
                strict=true
                spring.kafka.consumer.enable-auto-commit=${strict}
                spring.kafka.producer.properties.enable.idempotence=${strict}
                """);

    assertThat(project.fixed(PROPERTIES))
        .contains("strict=true", "enable-auto-commit=false", "idempotence=${strict}");
  }

  @Test
  void aPlaceholderStaysIfAKeyOutsideKafkaReadsItToo() throws Exception {
    String own = PREFIX + "lax=true\nspring.kafka.consumer.enable-auto-commit=${lax}\n";
    project.listener("").write(PROPERTIES, own);
    assertThat(project.riskOf(AUTO_COMMIT)).isEmpty();

    project.write(PROPERTIES, own + "spring.jpa.show-sql=${lax}\n");
    assertThat(project.fixed(PROPERTIES))
        .contains("lax=true", "enable-auto-commit=false", "show-sql=${lax}");
  }

  @Test
  void autoCommitStaysWhereNothingElseCommits() throws Exception {
    project
        .relay(COMPLETE.replace("false", "true"))
        .replace(
            RELAY,
            "producer.sendOffsetsToTransaction(records.nextOffsets(), consumer.groupMetadata());",
            "");

    assertThat(project.fixOf(AUTO_COMMIT)).isEmpty();
  }

  @Test
  void aMisspelledKeyStaysWhereItWouldEndAllCommits() throws Exception {
    project.relay(
        COMPLETE,
        SHARED.replace("\"enable.auto.commit\", \"true\"", "\"enable.auto.comit\", \"false\""));

    assertThat(project.fixOf("misspelled-guarantee-key")).isEmpty();
  }

  @Test
  void anIdNeedsADecision() throws Exception {
    project.relay(COMPLETE).replace(RELAY, "\"relay-\" + System.getenv(\"HOSTNAME\")", "\"relay\"");

    assertThat(project.fixed(RELAY)).doesNotContain("HOSTNAME");
    assertThat(project.fixedUnsafely(RELAY))
        .contains("\"relay-\" + System.getenv().getOrDefault(\"HOSTNAME\", ");
  }

  @Test
  void offsetsAreNotMovedToAnotherGroup() throws Exception {
    project.relay(COMPLETE).replace(RELAY, "consumer.groupMetadata()", "\"legacy\"");

    assertThat(project.fixOf("send-offsets-overload-removed")).isEmpty();
  }
}
