package dev.eoslint.fix;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** No advice and no automatic fix takes away a property that the application reads by its name. */
final class NeededKeysTest {
  private static final String RETRIES = "transactional-producer-config-conflict";
  private static final String LISTENER =
      "@KafkaListener(topics = \"in\") public void on(String id) { kafka.send(\"out\", id); }\n";
  private static final String PRODUCERS =
      """
      @Bean ProducerFactory<String, String> producers() {
        return new DefaultKafkaProducerFactory<>(Map.of("bootstrap.servers", "kafka:9092", "transactional.id", System.getenv("HOSTNAME"), "retries", retries));
      }
      """;

  @TempDir private Path root;

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          ''                                                   | ''                                        | Remove spring.kafka.producer.retries,
          @Value("${spring.kafka.producer.retries-max}") int n; | ''                                       | Remove spring.kafka.producer.retries,
          @Value("${spring.kafka.producer.retries}") int n;    | ''                                        | Rename spring.kafka.producer.retries to a key of your own, also where Relay.java reads it
          @ConfigurationProperties("spring.kafka.producer") record Limits(int retries) {} | ''             | Rename spring.kafka.producer.retries to a key of your own, also where Relay.java reads it
          ''                                                   | mail.tries=${spring.kafka.producer.retries} | Rename spring.kafka.producer.retries to a key of your own, also where application.properties reads it
          """)
  void propertyOfBootStaysForItsReader(String member, String property, String advice)
      throws IOException {
    AdvisedService service =
        new AdvisedService(
            root,
            LISTENER + member,
            "",
            AdvisedService.PREFIX,
            "spring.kafka.producer.retries=0",
            property);

    assertThat(service.finding(RETRIES).fix()).startsWith(advice);
  }

  @Test
  void injectedPropertyIsNoLongerPassedOn() throws IOException {
    String beans = "@Value(\"${relay.retries}\") int retries;\n" + PRODUCERS;

    assertThat(new AdvisedService(root, LISTENER, beans, "relay.retries=0").finding(RETRIES).fix())
        .startsWith("In Relay.java, stop passing retries to the client");
  }

  @ParameterizedTest
  @CsvSource({"'', true", "relay.name=${spring.kafka.producer.transactional-id}, false"})
  void ignoredIdIsOnlyRemovedIfNothingReadsIt(String property, boolean removed) throws IOException {
    AdvisedService service =
        new AdvisedService(
            root, LISTENER, "", "spring.kafka.producer.transactional-id=relay", property);

    String fix = service.finding("ignored-guarantee-setting").fix();

    assertThat(fix.contains("Remove")).as(fix).isEqualTo(removed);
  }

  @ParameterizedTest
  @CsvSource({
    "'', true",
    "'@Value(\"${spring.kafka.producer.properties.enable.idempotance}\") String on;', false"
  })
  void misspelledKeyIsOnlyRenamedIfNothingReadsIt(String member, boolean fixable)
      throws IOException {
    String rule = "misspelled-guarantee-key";
    AdvisedService service =
        new AdvisedService(
            root,
            LISTENER + member,
            "",
            "spring.kafka.producer.properties.enable.idempotance=true");

    assertThat(service.project().fixOf(rule).isPresent()).isEqualTo(fixable);
    assertThat(service.finding(rule).fix().contains("where Relay.java reads it"))
        .isEqualTo(!fixable);
  }
}
