package dev.eoslint.fix;

import static dev.eoslint.fix.FixProject.PROPERTIES;
import static dev.eoslint.fix.FixProject.RELAY;
import static dev.eoslint.fix.FixProject.YAML;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A safe fix changes nothing but what its finding asks for. */
final class HarmlessFixTest {

  private static final String CONFLICT = "transactional-producer-config-conflict";
  private static final String MAILER = "src/main/java/Mailer.java";
  private static final String PREFIX =
      "spring.kafka.producer.transaction-id-prefix: tx-${HOSTNAME}-\n";
  private static final String BY_PLACEHOLDER =
      PREFIX + "app.retries=0\nspring.kafka.producer.retries=${app.retries}\n";
  private static final String READS = "class Mailer { @Value(\"${app.retries}\") int retries; }";

  private static final String INJECTED = "@Value(\"${app.retries}\") private String retries;";
  private static final String WITH_DEFAULT =
      "private final String retries = System.getenv().getOrDefault(\"TRIES\", \"0\");";

  @TempDir private Path root;
  private FixProject project;

  @BeforeEach
  void createProject() {
    project = new FixProject(root);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        READS,
        "class Mailer { int retries(Environment e) { return e.getProperty(\"app.retries\", int.class); } }",
        "@ConfigurationProperties(prefix = \"app\") record Mailer(int retries) {}"
      })
  void setsTheKafkaKeyIfOtherCodeReadsTheProperty(String mailer) throws Exception {
    project.listener("").write(PROPERTIES, BY_PLACEHOLDER).write(MAILER, mailer);

    assertThat(project.fixed(PROPERTIES))
        .contains("app.retries=0\n", "producer.retries=2147483647\n");
  }

  @Test
  void setsTheKafkaKeyIfAnotherFileReadsTheProperty() throws Exception {
    project
        .listener("")
        .write(PROPERTIES, BY_PLACEHOLDER)
        .write("src/main/resources/mail.yml", "mail:\n  retries: ${app.retries}\n");

    assertThat(project.fixed(PROPERTIES))
        .contains("app.retries=0\n", "producer.retries=2147483647\n");
  }

  @Test
  void changesAPropertyThatOnlyKafkaReads() throws Exception {
    project
        .listener("")
        .write(PROPERTIES, BY_PLACEHOLDER)
        .write(MAILER, READS.replace("app.retries", "app.retries-of-mail"));

    assertThat(project.fixed(PROPERTIES)).contains("app.retries=2147483647\n", "=${app.retries}");
  }

  @Test
  void theEnvironmentStillOverridesTheKafkaKey() throws Exception {
    project
        .listener("")
        .write(PROPERTIES, BY_PLACEHOLDER.replace("=0", "=${RETRIES:0}"))
        .write(MAILER, READS);

    assertThat(project.fixed(PROPERTIES))
        .contains("app.retries=${RETRIES:0}\n", "producer.retries=${RETRIES:2147483647}\n");
  }

  @Test
  void keepsAPlaceholderThatAProfileFillsOtherwise() throws Exception {
    project
        .listener("")
        .write(PROPERTIES, BY_PLACEHOLDER.replace("=0", "=3"))
        .write("src/main/resources/application-prod.properties", "app.retries=0\n")
        .write(MAILER, READS);

    assertThat(project.riskOf(CONFLICT)).contains("The change also reaches " + MAILER + ":1.");
  }

  @Test
  void aFieldWithOtherUsesKeepsItsProperty() throws Exception {
    producerWithField(INJECTED, "int attempts() { return Integer.parseInt(retries) + 1; }");

    assertThat(project.fixed(RELAY)).contains("out.put(\"retries\", \"2147483647\")");
    assertThat(project.read(PROPERTIES)).isEqualTo("app.retries=0\n");
  }

  @Test
  void aFieldThatOnlyKafkaGetsHasItsPropertyChanged() throws Exception {
    producerWithField(INJECTED, "");

    assertThat(project.fixed(PROPERTIES)).isEqualTo("app.retries=2147483647\n");
  }

  @Test
  void theDefaultOfAFieldIsUnsafeOnlyIfItHasOtherUses() throws Exception {
    producerWithField(WITH_DEFAULT, "");
    assertThat(project.riskOf(CONFLICT)).isEmpty();

    producerWithField(WITH_DEFAULT, "int attempts() { return Integer.parseInt(retries) + 1; }");
    assertThat(project.riskOf(CONFLICT)).isPresent();
  }

  @ParameterizedTest
  @ValueSource(strings = {"|\n    relay", ">\n    relay", "|+\n    relay\n\n\nport: 80\n"})
  void aBlockScalarKeepsItsLineBreaks(String scalar) throws Exception {
    project.listener("").write(YAML, PREFIX + "spring.kafka.consumer:\n  client-id: " + scalar);

    assertThat(project.fixed(YAML))
        .endsWith("  isolation-level: read_committed\n  client-id: " + scalar);
  }

  @ParameterizedTest
  @ValueSource(strings = {"relay\\", "relay\\\n", "relay\\\n\nport=80\n"})
  void aValueThatEndsInABackslashTakesNoNewLine(String value) throws Exception {
    project.listener("").write(PROPERTIES, PREFIX + "spring.kafka.consumer.client-id=" + value);

    assertThat(project.fixed(PROPERTIES)).contains("read_committed").endsWith("client-id=" + value);
  }

  /** Cubic work, as there once was, would not end at this size. */
  @Test
  void fixesAThousandChannelsAtOnce() throws Exception {
    project
        .write(
            RELAY,
            """
            import org.eclipse.microprofile.reactive.messaging.*;
            @jakarta.enterprise.context.ApplicationScoped
            public class Relay {
              @Incoming("in") @Outgoing("c0") public String on(String order) { return order; }
            }
            """)
        .write(
            "src/main/resources/META-INF/microprofile-config.properties",
            IntStream.range(0, 1_000)
                .mapToObj("mp.messaging.outgoing.c%d.connector=smallrye-kafka\n"::formatted)
                .collect(
                    Collectors.joining(
                        "", "mp.messaging.incoming.in.connector=smallrye-kafka\n", "")));

    assertThat(project.fixOf("acks-not-all").orElseThrow().edits()).hasSize(1_000);
  }

  private void producerWithField(String field, String member) throws Exception {
    project
        .write(PROPERTIES, "app.retries=0\n")
        .write(
            RELAY,
            """
            import java.util.Properties;
            import org.apache.kafka.clients.producer.KafkaProducer;
            import org.springframework.beans.factory.annotation.Value;
            import org.springframework.context.annotation.Bean;

            @org.springframework.boot.autoconfigure.SpringBootApplication
            class Relay {
              %s

              @Bean
              KafkaProducer<String, String> producer() {
                Properties out = new Properties();
                out.put("transactional.id", "relay-" + System.getenv("HOSTNAME"));
                out.put("retries", retries);
                return new KafkaProducer<>(out);
              }

              %s
            }
            """
                .formatted(field, member));
  }
}
