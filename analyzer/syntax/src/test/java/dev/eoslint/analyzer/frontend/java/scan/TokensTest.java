package dev.eoslint.analyzer.frontend.java.scan;

import static org.assertj.core.api.Assertions.assertThat;

import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.source.SourceText;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class TokensTest {

  private static final String QUOTES = "\"\"\"";

  @Nested
  final class Comments {

    @Test
    void areFoundWithTheirSites() {
      assertThat(comments("int a; // one\n  /* two */ int b; /** three\n */\n"))
          .containsExactly(site(1, 8, 1, 14), site(2, 3, 2, 12), site(2, 20, 3, 4));
    }

    @ParameterizedTest
    @ValueSource(strings = {"\n", "\r\n", "\r"})
    void endAtAnyLineEnd(String lineEnd) {
      assertThat(comments("// one" + lineEnd + "\t// two" + lineEnd + "x"))
          .containsExactly(site(1, 1, 1, 7), site(2, 2, 2, 8));
    }

    @ParameterizedTest
    @ValueSource(
        strings = {
          "/**/",
          "/***/",
          "/****/",
          "/* a */",
          "/*/ a */",
          "/* // */",
          "/* \" */",
          "//",
          "///x",
          "// /* a",
          "/* unclosed",
          "/*",
          "/**"
        })
    void areOfSeveralKinds(String text) {
      assertThat(comments(text)).containsExactly(site(1, 1, 1, text.length() + 1));
    }

    @ParameterizedTest
    @ValueSource(
        strings = {
          "\"// no\"",
          "\"/* no */\"",
          "\"\\\"// no\"",
          "'\"' + \"// no\"",
          "'\\'' + \"// no\"",
          "'\\\\' + \"// no\"",
          "\"\" + \"// no\"",
          "a / b / c * d",
          QUOTES + "\n// no " + QUOTES,
          QUOTES + "  \t\n \"// no\" \\" + QUOTES + " /* no */ \\\\" + QUOTES
        })
    void areNotInLiterals(String text) {
      Tokens scan = scan(text);

      assertThat(scan.comments()).isEmpty();
      assertThat(scan.unclosed()).isEmpty();
    }

    @Test
    void followLiterals() {
      assertThat(comments(QUOTES + "\n " + QUOTES + "// yes")).hasSize(1);
      assertThat(comments("\"\\\\\"// yes")).hasSize(1);
      assertThat(comments("'\\u005c\\u0027'// yes")).hasSize(1);
    }
  }

  @Nested
  final class Unclosed {

    @ParameterizedTest
    @CsvSource(
        delimiter = '|',
        quoteCharacter = '`',
        value = {"a = \"b; | 5", "a = 'b; | 5", "a = \"b\\ | 5", "/* a | 1"})
    void literalOrCommentIsFound(String text, int column) {
      assertThat(scan(text).unclosed()).contains(site(1, column, 1, column + 1));
    }

    @Test
    void firstOfSeveralIsFound() {
      assertThat(scan("\"\n'").unclosed()).contains(site(1, 1, 1, 2));
    }

    @Test
    void textBlockIsFound() {
      assertThat(scan("a = " + QUOTES + "\n \"\" \\" + QUOTES).unclosed())
          .contains(site(1, 5, 1, 6));
    }

    @Test
    void takesThreeQuotesInALineForAnEmptyStringAndAnotherOne() {
      assertThat(scan(QUOTES + "a" + QUOTES).unclosed()).isEmpty();
      assertThat(scan(QUOTES + "a").unclosed()).isPresent();
    }
  }

  @Nested
  final class AnyText {

    @Test
    void isScanned() {
      Random random = new Random(20_261_130);
      for (int round = 0; round < 1_000; round++) {
        byte[] bytes = new byte[random.nextInt(300)];
        random.nextBytes(bytes);
        assertConsistent(new String(bytes, StandardCharsets.UTF_8));
      }
    }

    @Test
    void ofJavaCharactersIsScanned() {
      String alphabet = "\"\"\"''(){}[]/*\\\n\r\t @a.=,->new ";
      Random random = new Random(42);
      int comments = 0;
      for (int round = 0; round < 2_000; round++) {
        StringBuilder text = new StringBuilder();
        int length = random.nextInt(120);
        for (int index = 0; index < length; index++) {
          text.append(alphabet.charAt(random.nextInt(alphabet.length())));
        }
        comments += assertConsistent(text.toString());
      }
      assertThat(comments).isPositive();
    }

    /** Returns how many comments there are. */
    private int assertConsistent(String text) {
      Tokens scan = scan(text);
      int end = 0;
      for (Span comment : scan.comments()) {
        assertThat(comment.start()).isGreaterThanOrEqualTo(end);
        end = comment.end();
        assertThat(text.substring(comment.start(), end)).startsWith("/");
      }
      assertThat(end).isLessThanOrEqualTo(text.length());
      return scan.comments().size();
    }
  }

  private static Tokens scan(String text) {
    return Tokens.of(new SourceText("A.java", text));
  }

  private static List<Site> comments(String text) {
    Tokens tokens = scan(text);
    return tokens.comments().stream()
        .map(span -> tokens.source().site(span.start(), span.end()))
        .toList();
  }

  private static Site site(int startLine, int startColumn, int endLine, int endColumn) {
    return new Site("A.java", startLine, startColumn, endLine, endColumn);
  }
}
