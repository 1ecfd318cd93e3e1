package dev.eoslint.analyzer.lint.suppression;

import static org.assertj.core.api.Assertions.assertThat;

import dev.eoslint.analyzer.rule.Confidence;
import dev.eoslint.analyzer.rule.Finding;
import dev.eoslint.analyzer.rule.Severity;
import dev.eoslint.analyzer.source.SourceText;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class SuppressionInsertionTest {

  /** Suppresses a finding at the word {@code wrong}. */
  private static Optional<String> suppressed(String file, String content) {
    SourceText text = new SourceText(file, content);
    int start = content.indexOf("wrong");
    Finding finding =
        new Finding(
            "a-rule",
            Severity.ERROR,
            Confidence.HIGH,
            "It is wrong.",
            text.site(start, start + "wrong".length()),
            List.of(),
            List.of());
    return SuppressionInsertion.of(finding, text)
        .map(insertion -> insertion.applyTo(text, "why").content());
  }

  @Test
  void keepsTheIndentationAndLineEndsOfJava() {
    assertThat(suppressed("A.java", "class A {\r\n\tint a = wrong;\r\n}"))
        .contains("class A {\r\n\t// eoslint:ignore[a-rule] why\r\n\tint a = wrong;\r\n}");
  }

  @Test
  void usesTheCommentOfEachLanguage() {
    assertThat(suppressed("a.yml", "a:\n  b: wrong\n"))
        .contains("a:\n  # eoslint:ignore[a-rule] why\n  b: wrong\n");
    assertThat(suppressed("a.properties", "a=wrong"))
        .contains("# eoslint:ignore[a-rule] why\na=wrong");
    assertThat(suppressed("a.sh", "set -e\nrun wrong\n"))
        .contains("set -e\n# eoslint:ignore[a-rule] why\nrun wrong\n");
    assertThat(suppressed("a.xml", "<a>\n <b>wrong</b>\n</a>"))
        .contains("<a>\n <!-- eoslint:ignore[a-rule] why -->\n <b>wrong</b>\n</a>");
  }

  @Test
  void goesAboveAnEntryThatSpansLines() {
    assertThat(suppressed("a.yml", "a: |\n  first\n  wrong\n"))
        .contains("# eoslint:ignore[a-rule] why\na: |\n  first\n  wrong\n");
    assertThat(suppressed("a.properties", "a=first,\\\n  wrong\n"))
        .contains("# eoslint:ignore[a-rule] why\na=first,\\\n  wrong\n");
  }

  @Test
  void keepsADocumentSeparatorOfSpringBoot() {
    assertThat(suppressed("application.properties", "a=1\n#---\na=wrong\n"))
        .contains("a=1\n#---\n! eoslint:ignore[a-rule] why\na=wrong\n");
  }

  @Test
  void findsNoPlaceWhereACommentWouldChangeTheMeaning() {
    assertThat(suppressed("a.sh", "run \\\n  wrong\n")).isEmpty();
    assertThat(suppressed("A.java", "class A { String a = \"\"\"\n wrong\"\"\"; }")).isEmpty();
    assertThat(suppressed("a.json", "{\"a\": \"wrong\"}")).isEmpty();
  }
}
