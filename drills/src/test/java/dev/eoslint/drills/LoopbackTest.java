package dev.eoslint.drills;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class LoopbackTest {
  @ParameterizedTest
  @ValueSource(
      strings = {
        "localhost:9092",
        "127.0.0.1:1, 127.0.0.2:2",
        "[::1]:9092",
        "PLAINTEXT://localhost:32771"
      })
  void acceptsTheFormsOfTestBrokers(String servers) {
    assertThatCode(() -> Loopback.requireServers(servers)).doesNotThrowAnyException();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "192.0.2.1:9092",
        "localhost:9092,192.0.2.1:9092",
        "[2001:db8::1]:9092",
        "0.0.0.0:9092"
      })
  void refusesAnyOtherAddress(String servers) {
    assertThatThrownBy(() -> Loopback.requireServers(servers))
        .hasMessageContaining("is not on loopback");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"localhost", ":9092", "localhost:9092,", "${spring.embedded.kafka.brokers}"})
  void refusesWhatIsNoAddress(String servers) {
    assertThatThrownBy(() -> Loopback.requireServers(servers)).hasMessageContaining("host:port");
  }
}
