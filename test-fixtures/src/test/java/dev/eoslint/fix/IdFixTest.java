package dev.eoslint.fix;

import static dev.eoslint.fix.FixProject.PROPERTIES;
import static dev.eoslint.fix.FixProject.RELAY;
import static dev.eoslint.fix.FixProject.YAML;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The fix of a transactional id edits where the id is set, and no value with other readers. */
final class IdFixTest {
  private static final String RULE = "hardcoded-transactional-id";
  private static final String KEY = "spring.kafka.producer.transaction-id-prefix";
  private static final String NAME = "spring.application.name=relay\n";
  private static final String ORDERS = "src/main/java/Orders.java";
  private static final String REFUNDS = "src/main/java/Refunds.java";
  private static final String FACTORY =
      """
      import org.springframework.beans.factory.annotation.Value;
      import org.springframework.context.annotation.Bean;
      import org.springframework.kafka.core.DefaultKafkaProducerFactory;

      @org.springframework.context.annotation.Configuration
      class Orders {
        @Value("${spring.application.name}") String name;

        @Bean
        DefaultKafkaProducerFactory<String, String> forOrders() {
          var factory = new DefaultKafkaProducerFactory<String, String>(java.util.Map.of("bootstrap.servers", "kafka:9092"));
          factory.setTransactionIdPrefix(name);
          return factory;
        }
      }
      """;

  @TempDir private Path root;
  private FixProject project;

  @BeforeEach
  void createProject() {
    project = new FixProject(root);
  }

  @Test
  void editsTheSetterAndLeavesTheApplicationName() throws Exception {
    project.write(ORDERS, FACTORY).write(PROPERTIES, NAME);

    assertThat(project.adviceOf(RULE)).contains("Orders.java:12").doesNotContain("${HOSTNAME}");
    assertThat(project.fixedUnsafely(ORDERS))
        .contains("Prefix(name + \"-\" + System.getenv(\"HOSTNAME\") + \"-\")");
    assertThat(project.read(PROPERTIES)).isEqualTo(NAME);
  }

  @Test
  void numbersTheFactoriesThatShareAPrefix() throws Exception {
    project
        .write(ORDERS, FACTORY)
        .write(REFUNDS, FACTORY.replace("Orders", "Refunds"))
        .write(PROPERTIES, NAME);

    assertThat(project.fixedUnsafely(ORDERS)).contains("(\"HOSTNAME\") + \"-1-\")");
    assertThat(project.read(REFUNDS)).contains("(\"HOSTNAME\") + \"-2-\")");
    assertThat(project.read(PROPERTIES)).isEqualTo(NAME);
  }

  @ParameterizedTest
  @CsvSource({"${TX:tx-}, ${HOSTNAME}-", "${spring.application.name}, -${HOSTNAME}-"})
  void keepsAPlaceholder(String prefix, String suffix) throws Exception {
    project.listener("").write(PROPERTIES, NAME + KEY + "=" + prefix + "\n");

    assertThat(project.fixedUnsafely(PROPERTIES))
        .contains(NAME, KEY + "=" + prefix + suffix + "\n");
  }

  @Test
  void leavesAPrefixThatTheGroupReads() throws Exception {
    project
        .listener("")
        .replace(RELAY, ", groupId = \"relay\"", "")
        .write(PROPERTIES, KEY + "=tx\nspring.kafka.consumer.group-id=${" + KEY + "}\n");

    assertThat(project.fixOf(RULE)).isEmpty();
    assertThat(project.adviceOf(RULE)).startsWith("group.id reads this value too");
  }

  @Test
  void leavesAPrefixThatAnAliasRepeats() throws Exception {
    project.listener("").write(YAML, KEY + ": &name tx\nmail.sender: *name\n");

    assertThat(project.fixOf(RULE)).isEmpty();
  }

  @Test
  void addsTheTimeoutRightBelowThePrefix() throws Exception {
    project
        .listener("")
        .replace(RELAY, "@KafkaListener(topics = \"orders\", groupId = \"relay\")", "")
        .write(PROPERTIES, KEY + "=tx-\n")
        .write(
            "k8s/relay.yaml",
            """
            apiVersion: apps/v1
            kind: Deployment
            metadata: {name: relay}
            spec:
              replicas: 2
              template: {spec: {containers: [{name: relay, image: acme/relay}]}}
            """);

    assertThat(project.fixedUnsafely(PROPERTIES))
        .contains("=tx-${HOSTNAME}-\n", "transaction.timeout.ms=10000\n");
  }
}
