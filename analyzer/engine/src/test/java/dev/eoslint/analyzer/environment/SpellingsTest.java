package dev.eoslint.analyzer.environment;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class SpellingsTest {

  @Test
  void matchesAPropertyInEachSpellingAndAVariableInOne() {
    assertThat(List.of("app.txId", "app.tx-id", "APP_TX_ID"))
        .allMatch(text -> text.matches(Spellings.of("app.txId")));
    assertThat("app.tx.id").doesNotMatch(Spellings.of("APP_TX_ID"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "app.tx-id: a",
        "app:\n  txId : a",
        "app:\n  tx:\n    id: a",
        "{\"app\": {\"tx_id\": 1}}",
        "app:\n  \"[tx.id]\": a",
        "a-pp:\n  tx-id[0]: a"
      })
  void findsAKeyAtEachNesting(String text) {
    assertThat(mayHaveKey(text)).isTrue();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"{\"note\": \"an app with a tx and an id\"}", "{\"tags\": [\"app\", \"id\"]}"})
  void skipsTheWordsOfAKeyInValues(String text) {
    assertThat(mayHaveKey(text)).isFalse();
  }

  private static boolean mayHaveKey(String text) {
    return Spellings.inNestedKey(List.of("app", "tx", "id")).stream()
        .allMatch(pattern -> pattern.matcher(text).find());
  }
}
