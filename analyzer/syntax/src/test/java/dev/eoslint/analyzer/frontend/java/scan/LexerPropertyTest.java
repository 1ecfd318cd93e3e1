package dev.eoslint.analyzer.frontend.java.scan;

import static org.assertj.core.api.Assertions.assertThat;

import dev.eoslint.analyzer.RandomText;
import dev.eoslint.analyzer.source.SourceText;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class LexerPropertyTest {

  private final RandomText random = new RandomText(1);

  @Test
  void recoversTokensWhateverSeparatesOrEscapesThem() {
    for (int round = 0; round < 1_000; round++) {
      StringBuilder code = new StringBuilder();
      List<String> expected = new ArrayList<>();
      List<Span> spans = new ArrayList<>();
      for (int count = 0; count < 8; count++) {
        String token =
            random.oneOf(
                "a",
                "größe",
                "𝒜",
                "1_0L",
                "{",
                "*",
                "'\"'",
                "'\\''",
                "\"/*\"",
                "\"\\\\u0041\"",
                "\"\"\"\n\" // \\\"\"\" \"\"\"");
        int start = code.length();
        code.append(
            random.oneOf(token, "\\u%04x%s".formatted((int) token.charAt(0), token.substring(1))));
        expected.add(token);
        spans.add(new Span(start, code.length()));
        code.append(
            random.upTo(3, " ", "\t", "\r\n", "/* \" \0 */", "/**/", "// '\r", "// \\u000a"));
      }
      Tokens tokens = Tokens.of(new SourceText("A.java", code.toString()));

      assertThat(IntStream.range(0, tokens.count()).mapToObj(tokens::text))
          .as("%s", code)
          .containsExactlyElementsOf(expected);
      assertThat(
              IntStream.range(0, tokens.count())
                  .mapToObj(token -> new Span(tokens.start(token), tokens.end(token))))
          .as("%s", code)
          .containsExactlyElementsOf(spans);
    }
  }
}
