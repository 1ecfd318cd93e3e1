package dev.eoslint.reports;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class EarlierWordingTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          Review that a failed attempt sends nothing, or retry by rollback with a DefaultAfterRollbackProcessor that keeps dead letters. | Remove them, and let
          Set it on the consumer, unless another mode or loop relies on auto-commit. | Set it on the consumer. If another mode
          """)
  void formatFiveKeepsItsSteps(String today, String earlier) {
    assertThat(EarlierWording.of(today, 6)).isEqualTo(today);
    assertThat(EarlierWording.of(today, 5)).startsWith(earlier);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
      5 | It may have a side effect. Declare it, since its code is not followed.
      4 | It may have a side effect. Declare it, or include its sources.
      3 | It may have an effect. Declare it, or include its sources.
      """)
  void eachFormatKeepsItsWords(int format, String expected) {
    assertThat(
            EarlierWording.of(
                "It may have a side effect. Declare it, since its code is not followed.", format))
        .isEqualTo(expected);
  }
}
