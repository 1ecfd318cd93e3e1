package dev.eoslint.analyzer.frontend.java.parse;

import static org.assertj.core.api.Assertions.assertThat;

import dev.eoslint.analyzer.frontend.java.scan.Tokens;
import dev.eoslint.analyzer.source.Notice;
import dev.eoslint.analyzer.source.SourceText;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class NestingTest {

  @Test
  void acceptsOrdinaryCode() {
    assertThat(
            refuses(
                """
                class Relay {
                  void run(@Named("a") Executor executor) {
                    executor.execute(() -> {
                      template.executeInTransaction(t -> {
                        records.forEach(r -> { t.send("out", r.value()); });
                        return null;
                      });
                    });
                  }
                }
                """))
        .isEmpty();
  }

  @Test
  void acceptsBlocksInExpressionsUpToTheLimit() {
    assertThat(refuses(nested("f(x -> { ", 20, " });"))).isEmpty();
    assertThat(refuses(nested("f(x -> { ", 21, " });")))
        .contains("The file was not analyzed: blocks in expressions are nested more than 20 deep.");
  }

  @Test
  void onlyLambdasPastTheSixthAreParsedApart() {
    Nesting six = nesting(nested("f(x -> { ", 6, " });"));
    Nesting seven = nesting(nested("f(x -> { ", 7, " });"));

    assertThat(six.measure()).isEmpty();
    assertThat(six.blocksApart()).isEmpty();
    assertThat(seven.measure()).isEmpty();
    assertThat(seven.blocksApart()).hasSize(1);
  }

  @Test
  void refusesOneDeepNestOfAnonymousClassesAndManyLessDeepOnes() {
    String opening = "f(new R<A, B>(g(1)) { void run() {\n";

    assertThat(refuses(nested(opening, 7, "}});"))).isEmpty();
    assertThat(refuses(nested(opening, 2, "}});").repeat(2_000))).isEmpty();
    assertThat(nesting(nested(opening, 8, "}});")).measure())
        .map(notice -> notice.site().startLine())
        .contains(8);
    assertThat(refuses(nested(opening, 6, "}});").repeat(20))).isPresent();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "if (new A().b()) { | }",
        "a = new A(); while (b()) { | }",
        "switch (a) { case 1: b(); | }",
        "f(new int[] { | })",
        "@Ids(value = {@Id(1), | })"
      })
  void otherBracesCostNothing(String opening, String closing) {
    assertThat(refuses(nested(opening, 50, closing))).isEmpty();
  }

  @Test
  void acceptsAnyNumberOfAnnotatedParameters() {
    assertThat(refuses("void f(@Id(@Name(1)) int a);".repeat(20_000))).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"(", "{", "[", "@A(", "f(x -> {", "(]", "{)"})
  void refusesUnbalancedTextOfAnyDepth(String part) {
    assertThat(refuses(part.repeat(200_000))).isPresent();
  }

  @Test
  void refusesTheInputsOnWhichTheParserIsKnownToHang() {
    String reported =
        "@R((((@AR((s((R((((@AR((@R((((@AR((s((R((((@AR((s((R((RE@R((((@AR((s((R((((@AR((@R((((@AR"
            + "((s((R((((@AR((s((R((RER>(R>((RR<I,R";

    assertThat(refuses(reported)).isPresent();
    assertThat(refuses(nested("(@R(", 4, "))"))).isPresent();
    assertThat(refuses(nested("@R((", 6, "))"))).isPresent();
    assertThat(refuses(nested("a@A(", 10, ")"))).isPresent();
    assertThat(refuses(nested(" new R(){static{", 10, ""))).isPresent();
    assertThat(refuses(nested("switch(a){default: yield ", 10, "}"))).isPresent();
    assertThat(refuses(nested("f(new R(){{", 10, "}});"))).isPresent();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {"( | )", "@A( | )", "a[ | ]", "A< | >", "={ | }", "class A { | }"})
  void boundsEverythingElse(String opening, String closing) {
    assertThat(refuses(nested(opening, 200, closing))).isEmpty();
    assertThat(refuses(nested(opening, 201, closing)))
        .contains("The file was not analyzed: brackets are nested more than 200 deep.");
  }

  private static String nested(String opening, int depth, String closing) {
    return opening.repeat(depth) + closing.repeat(depth);
  }

  private static Optional<String> refuses(String text) {
    return nesting(text).measure().map(Notice::message);
  }

  private static Nesting nesting(String text) {
    return new Nesting(Tokens.of(new SourceText("A.java", text)));
  }
}
