package dev.eoslint.fix;

import static dev.eoslint.fix.AdvisedService.PREFIX;
import static dev.eoslint.fix.AdvisedService.codeOf;
import static dev.eoslint.fix.DeadLetterAdviceTest.assertAnswer;
import static org.assertj.core.api.Assertions.assertThat;

import dev.eoslint.analyzer.model.Precondition;
import dev.eoslint.analyzer.model.Precondition.Answer;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The advice that gives a send or a container its transaction fits the code around it. */
final class SendAdviceTest {
  private static final String OUTSIDE = "send-outside-transaction";
  private static final String OFFSETS = "offsets-not-in-transaction";
  private static final String JOB =
      "@Scheduled(fixedRate = 1) public void tick() { publish(\"a\"); }\n";
  private static final String LISTENER =
      "@KafkaListener(topics = \"in\") public void on(String id) { publish(id); }\n";
  private static final String IN_OWN_TRANSACTION =
      "void publish(String id) { kafka.executeInTransaction(own -> { own.send(\"a\", id); return own.send(\"b\", id); }); }";
  private static final String FACTORY =
      """
      @Bean ConcurrentKafkaListenerContainerFactory<String, String> kafkaListenerContainerFactory(
          ConsumerFactory<String, String> consumers) {
        var factory = new ConcurrentKafkaListenerContainerFactory<String, String>();
        factory.setConsumerFactory(consumers);
        /* setters */
        return factory;
      }
      """;
  private static final String PRODUCERS =
      """
      @Bean ProducerFactory<String, String> producers() {
        var factory = new DefaultKafkaProducerFactory<String, String>(Map.of("bootstrap.servers", "kafka:9092"));
        factory.setTransactionIdPrefix("relay-" + System.getenv("HOSTNAME"));
        return factory;
      }
      @Bean KafkaTemplate<String, String> kafka() { return new KafkaTemplate<>(producers()); }
      """;

  @TempDir private Path root;

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          kafka.send(topic, id);                       | kafka.executeInTransaction(ops -> ops.send(topic, id));
          String ops = id; kafka.send(topic, ops);     | kafka.executeInTransaction(ops2 -> ops2.send(topic, ops));
          id = id.trim(); kafka.send(topic, id);       | kafka.executeInTransaction(ops -> ops.send(<arguments, computed outside the lambda>));
          List.of(id).forEach(e -> kafka.send(topic, e)); | kafka.executeInTransaction(ops -> ops.send(topic, e))
          """)
  void wrapperCompilesWhereTheSendIs(String body, String code) throws IOException {
    String members = JOB + "void publish(String id) { String topic = \"out\"; " + body + " }";

    assertThat(codeOf(new AdvisedService(root, members, "", PREFIX).finding(OUTSIDE)))
        .isEqualTo(code);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          List.of(id).forEach(e -> { kafka.send("out", e); }); | HOLDS
          List.of(id).forEach(e -> kafka.send("out", e));      | FAILS
          """)
  void conditionCannotBeTheBodyOfLambda(String body, Answer answer) throws IOException {
    String members = JOB + LISTENER + "void publish(String id) { " + body + " }";

    assertAnswer(
        new AdvisedService(root, members, "", PREFIX).finding(OUTSIDE),
        Precondition.SEND_CAN_BE_CONDITIONAL,
        answer);
  }

  @ParameterizedTest
  @CsvSource({"'@Async ', true", "'', false"})
  void listenerMustFirstReturnToItsContainersThread(String annotation, boolean said)
      throws IOException {
    String members = annotation + LISTENER + IN_OWN_TRANSACTION;

    String fix = new AdvisedService(root, members, FACTORY, PREFIX).finding(OFFSETS).fix();

    assertThat(fix.contains("without @Async")).as(fix).isEqualTo(said);
  }

  @ParameterizedTest
  @CsvSource({"REQUIRES_NEW, true", "REQUIRED, false"})
  void annotationMustJoinTheContainersTransaction(String propagation, boolean said)
      throws IOException {
    String members =
        "@Transactional(value = \"kafkaTransactionManager\", propagation = Propagation.%s) "
                .formatted(propagation)
            + LISTENER
            + "void publish(String id) { kafka.send(\"out\", id); }";

    String fix = new AdvisedService(root, members, FACTORY, PREFIX).finding(OFFSETS).fix();

    assertThat(fix.contains("remove REQUIRES_NEW")).as(fix).isEqualTo(said);
  }

  @Test
  void helperOfJobKeepsItsTransaction() throws IOException {
    AdvisedService service =
        new AdvisedService(root, JOB + LISTENER + IN_OWN_TRANSACTION, FACTORY, PREFIX);

    assertThat(service.finding(OFFSETS).fix()).contains("only if inTransaction() is false");
  }

  @Test
  void ownFactoryNeedsNoBeanOfManager() throws IOException {
    String members = LISTENER + "void publish(String id) { kafka.send(\"out\", id); }";
    AdvisedService service = new AdvisedService(root, members, FACTORY + PRODUCERS);

    assertThat(service.finding(OUTSIDE).fix())
        .startsWith("Pass a KafkaTransactionManager on the template's transactional factory")
        .contains("setKafkaAwareTransactionManager()");

    service
        .project()
        .replace(
            FixProject.RELAY,
            "/* setters */",
            "factory.getContainerProperties().setKafkaAwareTransactionManager(new KafkaTransactionManager<>(producers()));");

    assertThat(service.project().failing()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"spring-boot-starter-data-jpa, true", "spring-boot-starter-web, false"})
  void beanOfManagerComesWithThatOfTheDatabase(String starter, boolean said) throws IOException {
    AdvisedService service = new AdvisedService(root, LISTENER + IN_OWN_TRANSACTION, PRODUCERS);
    service
        .project()
        .replace(
            "build.gradle",
            " }",
            "\nimplementation 'org.springframework.boot:" + starter + ":3.5.6' }");

    String fix = service.finding(OFFSETS).fix();

    assertThat(fix.contains("the database's manager")).as(fix).isEqualTo(said);
  }
}
