package dev.eoslint.fix;

import static dev.eoslint.fix.AdvisedService.PREFIX;
import static dev.eoslint.fix.AdvisedService.codeOf;
import static org.assertj.core.api.Assertions.assertThat;

import dev.eoslint.analyzer.model.Precondition;
import dev.eoslint.analyzer.model.Precondition.Answer;
import dev.eoslint.analyzer.rule.Finding;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The handler that a finding gives fits the container, or the finding gives no code. */
final class DeadLetterAdviceTest {
  private static final String SWALLOWED = "error-swallowed-in-transaction";
  private static final String SKIPPED = "failure-skipped-then-committed";
  private static final String SERVERS = "spring.kafka.bootstrap-servers=kafka:9092";
  private static final String LISTENER =
      """
      @KafkaListener(topics = "in") public void on(%s value) throws Exception {
        kafka.send("out", value.toString()).get();
      }
      """;
  private static final String SHARED_TEMPLATE =
      "@Bean KafkaTemplate<String, String> kafka(ProducerFactory<String, String> all) { return new KafkaTemplate<>(all); }\n";
  private static final String HANDLER =
      "@Bean DefaultErrorHandler handler() { return new DefaultErrorHandler(); }";
  private static final String BYTES_TEMPLATE =
      """
      @Bean @Primary KafkaTemplate<byte[], byte[]> bytes() {
        return new KafkaTemplate<>(new DefaultKafkaProducerFactory<>(
            Map.of("bootstrap.servers", "kafka:9092"), new ByteArraySerializer(), new ByteArraySerializer()));
      }
      """;
  private static final String FACTORY =
      """
      @Bean ConcurrentKafkaListenerContainerFactory<String, String> kafkaListenerContainerFactory(
          ConsumerFactory<String, String> consumer, KafkaTransactionManager<?, ?> tx) {
        var factory = new ConcurrentKafkaListenerContainerFactory<String, String>();
        factory.setConsumerFactory(consumer);
        factory.getContainerProperties().setKafkaAwareTransactionManager(tx);
        return factory;
      }
      """;

  @TempDir private Path root;

  @ParameterizedTest
  @CsvSource({
    "String, single, HOLDS",
    "List<String>, batch, FAILS",
    "'List<ConsumerRecord<String, String>>', single, FAILS",
    "List<String>, single, UNKNOWN"
  })
  void processorNeedsSingleRecords(String type, String mode, Answer answer) throws IOException {
    Finding finding =
        service(type, HANDLER, PREFIX, "spring.kafka.listener.type=" + mode).finding(SKIPPED);

    assertAnswer(finding, Precondition.SINGLE_RECORDS, answer);
    assertThat(finding.fix().contains("DefaultAfterRollbackProcessor"))
        .isEqualTo(answer != Answer.FAILS);
  }

  @Test
  void rethrownBatchNeedsNoProcessor() throws IOException {
    AdvisedService service =
        service("List<String>", "", PREFIX, "spring.kafka.listener.type=batch");
    String send = "kafka.send(\"out\", value.toString()).get();";
    String caught =
        "try { kafka.send(\"out\", value.get(0).substring(1)).get(); } catch (Exception e) { /* ignored */ }";
    service.project().replace(FixProject.RELAY, send, caught);
    assertThat(service.finding(SWALLOWED).fix()).contains("rethrow so that the batch is retried");

    service.project().replace(FixProject.RELAY, "/* ignored */", "throw new RuntimeException(e);");

    assertThat(service.project().rules()).doesNotContain(SWALLOWED, SKIPPED);
  }

  @ParameterizedTest
  @CsvSource({
    "x.StringDeserializer, x.StringSerializer, HOLDS",
    "x.JsonDeserializer, x.JsonSerializer, HOLDS",
    "x.ErrorHandlingDeserializer, x.JsonSerializer, HOLDS",
    "x.ErrorHandlingDeserializer, x.StringSerializer, FAILS",
    "x.KafkaAvroDeserializer, x.StringSerializer, FAILS",
    "x.StringDeserializer, x.ByteArraySerializer, FAILS",
    "x.KafkaAvroDeserializer, x.JsonSerializer, UNKNOWN",
    "${READER}, x.StringSerializer, UNKNOWN"
  })
  void templateMustSerializeTheInput(String reader, String writer, Answer answer)
      throws IOException {
    Finding finding =
        service(
                "Object",
                "",
                PREFIX,
                "spring.kafka.consumer.value-deserializer=" + reader,
                "spring.kafka.consumer.properties.spring.deserializer.value.delegate.class=x.JsonDeserializer",
                "spring.kafka.producer.value-serializer=" + writer)
            .finding(SKIPPED);

    assertAnswer(finding, Precondition.TEMPLATE_SERIALIZES_INPUT, answer);
  }

  @Test
  void defaultSerializerCannotWriteWhatAnOwnFactoryReads() throws IOException {
    String consumers =
        """
        @Bean ConsumerFactory<Object, Object> consumers() {
          return new DefaultKafkaConsumerFactory(Map.of("bootstrap.servers", "kafka:9092"),
              new StringDeserializer(), new org.springframework.kafka.support.serializer.JsonDeserializer<>());
        }
        """;

    Finding finding = service("Object", consumers + HANDLER, SERVERS).finding(SKIPPED);

    assertAnswer(finding, Precondition.TEMPLATE_SERIALIZES_INPUT, Answer.FAILS);
    assertThat(finding.fix()).contains("serializers");
  }

  @ParameterizedTest
  @CsvSource({
    "spring.kafka.bootstrap-servers=kafka:9092, '', HOLDS",
    "spring.kafka.consumer.bootstrap-servers=kafka:9092, '', FAILS",
    "spring.kafka.consumer.bootstrap-servers=${IN}, spring.kafka.producer.bootstrap-servers=${OUT}, UNKNOWN"
  })
  void templateMustReachTheBrokers(String first, String second, Answer answer) throws IOException {
    assertAnswer(
        service("String", HANDLER, first, second).finding(SKIPPED),
        Precondition.TEMPLATE_REACHES_BROKERS,
        answer);
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void namesTheTemplateThatFits(boolean transactional) throws IOException {
    Finding finding =
        service(
                "String",
                BYTES_TEMPLATE + SHARED_TEMPLATE + (transactional ? "" : HANDLER),
                SERVERS,
                transactional ? PREFIX : "")
            .finding(SKIPPED);

    assertThat(codeOf(finding)).contains("@Qualifier(\"kafka\") KafkaTemplate<?, ?> kafka");
    assertThat(finding.fix()).doesNotContain("assumes");
  }

  @Test
  void buildsTemplateOnTheManagerIfNoBeanIsTransactional() throws IOException {
    Finding finding = service("String", BYTES_TEMPLATE, SERVERS, PREFIX).finding(SKIPPED);

    assertThat(codeOf(finding)).contains("new KafkaTemplate<>(manager.getProducerFactory())");
  }

  @ParameterizedTest
  @CsvSource({
    "new KafkaTemplate<>(all), HOLDS",
    "'new KafkaTemplate<>(new DefaultKafkaProducerFactory<>(Map.of(\"bootstrap.servers\", \"k:1\")))', FAILS",
    "com.other.Templates.create(), UNKNOWN"
  })
  void ownFactoryNeedsTemplateOfItsManager(String template, Answer answer) throws IOException {
    String beans = FACTORY + SHARED_TEMPLATE.replace("new KafkaTemplate<>(all)", template);

    assertAnswer(
        service("String", beans, PREFIX).finding(SKIPPED),
        Precondition.TEMPLATE_ON_CONTAINER_FACTORY,
        answer);
  }

  @Test
  void codeForOwnFactoryAvoidsItsVariables() throws IOException {
    assertThat(codeOf(service("String", FACTORY, PREFIX).finding(SKIPPED)))
        .contains("(failed, consumer2, cause) ->", "(tx2 ->", "consumer2.groupMetadata()");
  }

  @ParameterizedTest
  @CsvSource({"Object, FAILS", "String, HOLDS"})
  void customizerMustBeTheOnlyOneThatBootApplies(String type, Answer answer) throws IOException {
    String customizer =
        "@Bean ContainerCustomizer<T, T, ConcurrentMessageListenerContainer<T, T>> names() { return each -> each.setConcurrency(2); }"
            .replace("<T, T", "<" + type + ", " + type);

    assertAnswer(
        service("String", customizer, PREFIX).finding("abort-without-rewind"),
        Precondition.NO_CONTAINER_CUSTOMIZER,
        answer);
  }

  private AdvisedService service(String parameter, String beans, String... properties)
      throws IOException {
    return new AdvisedService(root, LISTENER.formatted(parameter), beans, properties);
  }

  static void assertAnswer(Finding finding, Precondition precondition, Answer answer) {
    assertThat(codeOf(finding).isEmpty()).as("%s", finding).isEqualTo(answer == Answer.FAILS);
    assertThat(finding.fix().contains(precondition.clause()))
        .as(finding.fix())
        .isEqualTo(answer == Answer.UNKNOWN);
  }
}
