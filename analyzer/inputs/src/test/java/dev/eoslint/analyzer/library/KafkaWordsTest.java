package dev.eoslint.analyzer.library;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class KafkaWordsTest {

  @ParameterizedTest
  @ValueSource(strings = {"kafka", "Kafka", "KAFKA", "reactive/messaging", "cloud.stream"})
  void findsAWholeWordAtAnyOffset(String word) {
    for (int offset = 0; offset < 9; offset++) {
      byte[] content = ("é".repeat(offset) + word).getBytes(ISO_8859_1);

      assertThat(KafkaWords.areIn(content)).isTrue();
      assertThat(KafkaWords.areIn(Arrays.copyOf(content, content.length - 1))).isFalse();
    }
  }
}
