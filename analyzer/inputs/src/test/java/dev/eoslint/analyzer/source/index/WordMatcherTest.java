package dev.eoslint.analyzer.source.index;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

final class WordMatcherTest {

  @Test
  void findsWordsAtTheStartInTheMiddleAndAtTheEnd() {
    WordMatcher matcher = WordMatcher.caseSensitive(List.of("KafkaProducer", "transactional.id"));

    assertThat(matches(matcher, "KafkaProducer<String>")).isTrue();
    assertThat(matches(matcher, "new KafkaProducer<>()")).isTrue();
    assertThat(matches(matcher, "put(\"transactional.id")).isTrue();
    assertThat(matches(matcher, "myKafkaProducers")).isTrue();
    assertThat(matches(matcher, "KafkaProduce")).isFalse();
    assertThat(matches(matcher, "kafkaproducer")).isFalse();
    assertThat(matches(matcher, "")).isFalse();
  }

  @Test
  void looksAtTheGivenLengthOnly() {
    WordMatcher matcher = WordMatcher.caseSensitive(List.of("kafka"));
    byte[] bytes = "a kafka".getBytes(ISO_8859_1);

    assertThat(matcher.matches(bytes, 7)).isTrue();
    assertThat(matcher.matches(bytes, 6)).isFalse();
  }

  @Test
  void ignoresTheCaseOfLettersOnly() {
    WordMatcher matcher = WordMatcher.ignoringCase(List.of("Group-Id", "[kafka]"));

    assertThat(matches(matcher, "GROUP-ID: a")).isTrue();
    assertThat(matches(matcher, "group-id")).isTrue();
    assertThat(matches(matcher, "[KAFKA]")).isTrue();
    assertThat(matches(matcher, "{kafka}")).isFalse();
    assertThat(matches(matcher, "group\rid")).isFalse();
  }

  @Test
  void findsNothingWithoutWords() {
    WordMatcher matcher = WordMatcher.caseSensitive(List.of());

    assertThat(matches(matcher, "anything")).isFalse();
    assertThat(matcher.longest()).isZero();
  }

  @Test
  void findsSingleLettersAndAccents() {
    byte[] bytes = "Fläche".getBytes(UTF_8);

    assertThat(WordMatcher.caseSensitive(List.of("h")).matches(bytes, bytes.length)).isTrue();
    assertThat(WordMatcher.ignoringCase(List.of("fläche")).matches(bytes, bytes.length)).isTrue();
  }

  private static boolean matches(WordMatcher matcher, String text) {
    byte[] bytes = text.getBytes(ISO_8859_1);
    return matcher.matches(bytes, bytes.length);
  }
}
