package dev.eoslint.fix;

import static dev.eoslint.fix.FixProject.PROPERTIES;
import static dev.eoslint.fix.FixProject.RELAY;
import static dev.eoslint.fix.FixProject.YAML;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The fix of a transactional id edits where the id is set, and no value with other readers. */
final class IdFixTest {
  private static final String RULE = "hardcoded-transactional-id";
  private static final String REPLICAS = "fixed-transactional-id-with-replicas";
  private static final String REUSED = "transactional-id-reused-across-files";
  private static final String KEY = "spring.kafka.producer.transaction-id-prefix";
  private static final String NAME = "spring.application.name=relay\n";
  private static final String HOST = "${HOSTNAME:${random.uuid}}";
  private static final String HOST_IN_JAVA =
      "System.getenv().getOrDefault(\"HOSTNAME\", UUID.randomUUID().toString())";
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
  private static final String PLAIN =
      """
      import java.util.Properties;
      import org.apache.kafka.clients.producer.KafkaProducer;

      class Orders {
        public static void main(String[] args) {
          Properties settings = new Properties();
          settings.put("transactional.id", "tx");
          new KafkaProducer<String, String>(settings).initTransactions();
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

    assertThat(project.adviceOf(RULE))
        .contains("Orders.java:12", HOST_IN_JAVA)
        .doesNotContain("${HOSTNAME");
    assertThat(project.fixedUnsafely(ORDERS))
        .contains("Prefix(name + \"-\" + " + HOST_IN_JAVA + " + \"-\")", "import java.util.UUID;");
    assertThat(project.read(PROPERTIES)).isEqualTo(NAME);
  }

  @Test
  void numbersTheFactoriesThatShareAPrefix() throws Exception {
    project
        .write(ORDERS, FACTORY)
        .write(REFUNDS, FACTORY.replace("Orders", "Refunds"))
        .write(PROPERTIES, NAME);

    assertThat(project.fixedUnsafely(ORDERS)).contains(HOST_IN_JAVA + " + \"-1-\")");
    assertThat(project.read(REFUNDS)).contains(HOST_IN_JAVA + " + \"-2-\")");
    assertThat(project.read(PROPERTIES)).isEqualTo(NAME);
  }

  @ParameterizedTest
  @CsvSource({"${TX:tx-}, relay-" + HOST + "-", "${spring.application.name}, -" + HOST + "-"})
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
  void changesOnlyTheIdInADeployment() throws Exception {
    project
        .listener("")
        .replace(RELAY, "@KafkaListener(topics = \"orders\", groupId = \"relay\")", "")
        .write(PROPERTIES, KEY + "=tx-\n")
        .write("k8s/relay.yaml", deployment("relay"));

    assertThat(project.riskOf(REPLICAS).orElseThrow()).contains("transaction.timeout.ms");
    assertThat(project.fixedUnsafely(PROPERTIES)).isEqualTo(KEY + "=tx-" + HOST + "-\n");
    assertThat(project.rules()).noneMatch(rule -> rule.contains("transactional-id"));
    assertThat(project.replace(PROPERTIES, "${random.uuid}", "local").rules())
        .contains("random-transactional-id");
  }

  @ParameterizedTest
  @ValueSource(strings = {HOST, "${HOSTNAME}", "${HOSTNAME:local}"})
  void anAdvisedIdGetsNoInfoInADeployment(String host) throws Exception {
    project
        .listener("")
        .replace(RELAY, "@KafkaListener(topics = \"orders\", groupId = \"relay\")", "")
        .write(PROPERTIES, KEY + "=relay-" + host + "-\n")
        .write("k8s/relay.yaml", deployment("relay"));

    assertThat(project.defaultFindings()).noneMatch(it -> it.rule().contains("transactional-id"));
  }

  @Test
  void advisesWhatItWritesInYaml() throws Exception {
    String name = "spring.application.name: relay\n";
    project.listener("").write(YAML, name + KEY + ": tx\n");

    assertThat(project.adviceOf(RULE)).endsWith(": tx-relay-" + HOST + "-");
    assertThat(project.fixedUnsafely(YAML)).startsWith(name + KEY + ": tx-relay-" + HOST + "-\n");
  }

  @ParameterizedTest
  @CsvSource({
    "payment-service, payments-, payments-service-",
    "deliveries, delivery-tx-, delivery-tx-",
    "payment-service, paymentService-, paymentService-",
    "payment-service, paymentservice-, paymentservice-",
    "payroll, pay-, pay-payroll-"
  })
  void addsOnlyWhatTheIdLacksOfTheServiceName(String service, String id, String head)
      throws Exception {
    project
        .listener("")
        .write(PROPERTIES, "spring.application.name=" + service + "\n" + KEY + "=" + id + "\n");

    assertThat(project.adviceOf(RULE)).endsWith(": " + head + HOST + "-");
    assertThat(project.fixedUnsafely(PROPERTIES)).contains("=" + head + HOST + "-\n");
  }

  @ParameterizedTest
  @CsvSource({
    "shop-orders, shop-orders-, shop-refunds, shop-refunds-",
    "shop, shop-app-, refunds, shop-refunds-",
    "orders, shop-orders-, shop-orders, shop-shop-orders-"
  })
  void namesEachServiceThatHasThePrefix(String one, String itsId, String other, String otherId)
      throws Exception {
    String relay = project.listener("").read(RELAY);
    Files.delete(root.resolve(RELAY));
    for (String service : List.of(one, other)) {
      project
          .write(
              service + "/pom.xml", "<project><artifactId>" + service + "</artifactId></project>")
          .write(service + "/" + RELAY, relay)
          .write(service + "/" + PROPERTIES, KEY + "=shop-\n")
          .write("k8s/" + service + ".yaml", deployment(service));
    }

    assertThat(project.fixedUnsafely(one + "/" + PROPERTIES)).contains("=" + itsId + HOST);
    assertThat(project.read(other + "/" + PROPERTIES)).contains("=" + otherId + HOST);
  }

  @Test
  void leavesAnIdThatOneStatementSetsForTwoServices() {
    FixProject services =
        new FixProject(
            Path.of("rules", REUSED, "fires", "shared-factory-bean-in-two-services")
                .toAbsolutePath());

    assertThat(services.fixOf(REUSED)).isEmpty();
  }

  @Test
  void numbersProducersThatMayRunInOneProcess() throws Exception {
    project.write(ORDERS, PLAIN).write(REFUNDS, PLAIN.replace("Orders", "Refunds"));

    assertThat(project.fixedUnsafely(ORDERS)).contains(".toString()) + \"-1\"");
    assertThat(project.read(REFUNDS)).contains(".toString()) + \"-2\"");
  }

  @Test
  void qualifiesUuidIfTheNameIsTaken() throws Exception {
    project.write(ORDERS, "import com.acme.UUID;\n" + PLAIN);

    assertThat(project.adviceOf(RULE)).endsWith("\"tx-\" + " + HOST_IN_JAVA);
    assertThat(project.fixedUnsafely(ORDERS))
        .contains("java.util.UUID.randomUUID()")
        .doesNotContain("import java.util.UUID");
  }

  @Test
  void usesTheRandomValueOfQuarkus() throws Exception {
    String settings =
        """
        mp.messaging.outgoing.out.connector=smallrye-kafka
        mp.messaging.outgoing.out.transactional.id=tx\
        """;
    project
        .write(PROPERTIES, settings + "\n")
        .write(
            ORDERS,
            """
            import io.smallrye.reactive.messaging.kafka.transactions.KafkaTransactions;
            import org.eclipse.microprofile.reactive.messaging.Channel;

            @jakarta.enterprise.context.ApplicationScoped
            class Orders {
              @Channel("out") KafkaTransactions<String> out;
            }
            """);

    assertThat(project.fixedUnsafely(PROPERTIES))
        .isEqualTo(settings + "-${HOSTNAME:${quarkus.uuid}}\n");
  }

  @Test
  void nestsNoPlaceholderForMicronaut() throws Exception {
    project.write(
        ORDERS,
        """
        import io.micronaut.configuration.kafka.annotation.KafkaClient;
        import io.micronaut.configuration.kafka.annotation.Topic;

        @KafkaClient(transactionalId = "tx")
        interface Orders {
          @Topic("orders") void send(String order);
        }
        """);

    assertThat(project.riskOf(RULE).orElseThrow()).contains("still share one id");
    assertThat(project.fixedUnsafely(ORDERS)).contains("\"tx-${HOSTNAME:local}\"");
  }

  private static String deployment(String name) {
    return """
    apiVersion: apps/v1
    kind: Deployment
    metadata: {name: NAME}
    spec:
      replicas: 2
      template: {spec: {containers: [{name: NAME, image: acme/NAME}]}}
    """
        .replace("NAME", name);
  }
}
