package dev.eoslint.analyzer.knowledge.names;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class WordsTest {

  @ParameterizedTest
  @CsvSource({
    "orderId, order id", "_ORDER__ID, order id", "HTTPClient, http client", "s3Client, s3 client",
    "größeÄnderung, größe änderung", "номерЗаказа, номер заказа", "dev环境, dev 环境", "订单id, 订单 id"
  })
  void wordsEndAtSeparatorsCapitalsAndScripts(String name, String words) {
    assertThat(Words.of(name)).containsExactly(words.split(" "));
  }

  @Test
  void digitsAndOtherLettersDoNotHideAnEnglishWord() {
    assertThat(Words.ofAsciiLetters("DBPassword2")).containsExactly("db", "password");
    assertThat(Words.ofAsciiLetters("cléToken_ésecret")).containsExactly("cl", "token", "secret");
  }

  @ParameterizedTest
  @CsvSource({
    "App.Order-Id_2, apporderid2, app.orderid2, apporderid2",
    "'#a[0] b', a0b, #a[0] b, #a[0] b",
    "订单.Тема, 订单тема, 订单.тема, 订单тема"
  })
  void eachComparableSpellingDropsItsOwnSigns(
      String name, String joined, String relaxed, String withoutSeparators) {
    assertThat(Words.joined(name)).isEqualTo(joined);
    assertThat(Words.relaxed(name)).isEqualTo(relaxed);
    assertThat(Words.withoutSeparators(name)).isEqualTo(withoutSeparators);
  }

  @ParameterizedTest
  @CsvSource({"java.util.List, List", "List, List", "'app.', ''"})
  void lastPartOfADottedNameMayBeAllOrNothing(String name, String last) {
    assertThat(Words.afterLastDot(name)).isEqualTo(last);
  }

  @Test
  void dividingKeepsOtherSignsAndRunsOfCapitals() {
    assertThat(Words.dividedBy('-', "app.s3Urls[0].baseURL")).isEqualTo("app.s3-urls[0].base-url");
  }

  @ParameterizedTest
  @CsvSource({"orderID, order_id", "order-Id, order_id", "номерЗаказа, номер_заказа"})
  void snakeCaseHasOneUnderscoreBetweenWords(String name, String expected) {
    assertThat(Words.inSnakeCase(name)).isEqualTo(expected);
  }

  @Test
  void myBatisPlusBeginsAWordAtEachCapital() {
    assertThat(Words.inSnakeCaseAtEachCapital("OrderID")).isEqualTo("order_i_d");
  }

  @ParameterizedTest
  @CsvSource({"orderID, OrderID", "ärger, Ärger", "'', ''"})
  void onlyTheFirstLetterChangesItsCase(String small, String capital) {
    assertThat(Words.capitalized(small)).isEqualTo(capital);
    assertThat(Words.decapitalized(capital)).isEqualTo(small);
  }
}
