package dev.eoslint.analyzer.source;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class CommentsTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          A.java          | /** gone */ f("http://kept"); // gone
          A.java          | char c = '"'; /* gone */ kept();
          A.java          | /* never closed~kept();
          a.properties    | ! gone~  # gone~a=b # kept
          a.properties    | a=b,\\~  # kept
          a.yml           | a: it's # gone~b: "x # kept"
          a.yml           | {{/* gone */}}~a: http://host#kept
          a.xml           | <!-- gone~--><![CDATA[ <!-- kept --> ]]>
          run.sh          | echo $# kept # gone
          Dockerfile      | ENV A=kept~# gone
          a.sql           | /* gone */ select '-- kept' -- gone
          build.gradle    | include '**/*kept*/' // gone
          a.versions.toml | a = "kept" # gone
          a.conf          | a=http://kept // gone~# gone
          .env            | A=kept # gone
          """)
  void blanksOnlyCommentsAndKeepsPositions(String path, String lines) {
    SourceText text = new SourceText(path, lines.replace("~", "\r\n"));

    assertThat(text.withoutComments().content())
        .contains("kept")
        .doesNotContain("gone")
        .hasSameSizeAs(text.content());
    assertThat(text.withoutComments().lineCount()).isEqualTo(text.lineCount());
  }
}
