package dev.eoslint.analyzer.config;

import static org.assertj.core.api.Assertions.assertThat;

import dev.eoslint.analyzer.RandomText;
import dev.eoslint.analyzer.source.SourceText;
import org.junit.jupiter.api.Test;

final class HelmPropertyTest {

  private final RandomText random = new RandomText(2);

  @Test
  void maskingKeepsEveryPosition() {
    for (int round = 0; round < 2_000; round++) {
      String text =
          random.upTo(
              20, "{{", "}}", "{%", "%}", "{#", "#}", "/*", "*/", "- ", "if ", "a: ", "@a@", "\"",
              "\n", "\r\n");

      assertThat(TemplateText.of(text).masked().replaceAll("[^\r\n]", "x"))
          .as("%s", text)
          .isEqualTo(text.replaceAll("[^\r\n]", "x"));
      assertThat(ConfigReaders.yaml().read(new SourceText("a.yaml", text)).notices())
          .as("%s", text)
          .hasSizeLessThan(2);
    }
  }

  @Test
  void valuesSurviveAnyControlLines() {
    for (int round = 0; round < 500; round++) {
      String value =
          random.upTo(4, "a-", "{{ .Values.b }}", "{{ c | default \"d: #\" }}", "{{- e -}}");
      String quote = random.oneOf("", "'", "\"");
      String text =
          controlLines()
              + "env:\n"
              + controlLines()
              + "  id: "
              + quote
              + value
              + quote
              + "\n"
              + controlLines();

      assertThat(ConfigReaders.yaml().read(new SourceText("a.yaml", text)).documents())
          .as("%s", text)
          .flatMap(ConfigDocument::entries)
          .map(entry -> entry.key() + "=" + entry.value())
          .containsExactly("env.id=" + value);
    }
  }

  private String controlLines() {
    return random.upTo(
        3,
        "\n",
        "{{- if .a }}\n",
        "  {{ end }}\r\n",
        "{{/* a: {{ b }}\n */}}\n",
        "{{ $a := 1 }}\n");
  }
}
