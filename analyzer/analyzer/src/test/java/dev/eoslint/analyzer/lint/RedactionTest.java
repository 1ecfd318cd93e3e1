package dev.eoslint.analyzer.lint;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class RedactionTest {

  @ParameterizedTest
  @ValueSource(
      strings = {
        "https://app:hunter2@host/a",
        "jdbc:mysql://app:p@hunter2@db",
        "app:hunter2@broker:9092",
        "https://host/a?sig=hunter2",
        "jdbc:sqlserver://db;password=hunter2",
        "allsasl.jaas.config=Plain required password='x hunter2';",
        "all ssl.key.password: x hunter2"
      })
  void masksCredentialsInAQuotedValue(String value) {
    assertThat(new Redaction(SecretMask.NONE).of("The value '" + value + "' is wrong."))
        .doesNotContain("hunter2")
        .endsWith("' is wrong.");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "Set spring.kafka.consumer.isolation-level: read_committed",
        "POST to 'https://host:8080/a' in a @KafkaListener has no idempotency token: add one.",
        "'ssl.key.password' has no effect here.",
        "The prefix is 'tx-@project.artifactId@'."
      })
  void leavesOtherTextAlone(String text) {
    assertThat(new Redaction(SecretMask.NONE).of(text)).isEqualTo(text);
  }
}
