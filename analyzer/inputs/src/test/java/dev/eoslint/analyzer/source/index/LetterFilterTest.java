package dev.eoslint.analyzer.source.index;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class LetterFilterTest {

  @ParameterizedTest
  @ValueSource(
      strings = {
        "isolation.level=x",
        "KAFKA_ISOLATION_LEVEL",
        "{\"isolationLevel\":1}",
        "größe: --isolation-level"
      })
  void letsEachSpellingPass(String text) {
    assertThat(filterOf(text).maySpell("isolation.level")).isTrue();
  }

  @Test
  void rulesOutANameWhoseWordsStandApart() {
    LetterFilter filter = filterOf("the level of isolation" + " ".repeat(1_000));

    assertThat(filter.maySpell("isolation.level")).isFalse();
    assertThat(filter.maySpell("isolation")).isTrue();
  }

  @Test
  void letsANamePassThatIsTooShortToJudge() {
    assertThat(filterOf("").maySpell("tx.id")).isTrue();
  }

  @Test
  void rulesOutNearlyAllOtherNames() {
    LetterFilter filter =
        filterOf(
            IntStream.range(0, 5_000).mapToObj(n -> "row" + n).collect(Collectors.joining(",")));

    assertThat(IntStream.range(0, 1_000).filter(n -> filter.maySpell("app.topic" + n)))
        .hasSizeLessThan(10);
  }

  private static LetterFilter filterOf(String text) {
    byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
    return LetterFilter.of(new FileBytes(bytes, bytes.length));
  }
}
