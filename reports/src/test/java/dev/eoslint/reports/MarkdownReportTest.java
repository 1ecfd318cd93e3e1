package dev.eoslint.reports;

import static dev.eoslint.reports.ResultBuilder.finding;
import static org.assertj.core.api.Assertions.assertThat;

import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.source.Notice;
import java.nio.file.Path;
import java.util.List;
import org.commonmark.ext.autolink.AutolinkExtension;
import org.commonmark.parser.Parser;
import org.commonmark.renderer.html.HtmlRenderer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Renders the reports with commonmark-java. */
final class MarkdownReportTest {
  @TempDir private Path root;

  private static String html(ResultBuilder result) {
    Parser parser = Parser.builder().extensions(List.of(AutolinkExtension.create())).build();
    return HtmlRenderer.builder()
        .build()
        .render(
            parser.parse(Written.text(new MarkdownReport(Commands.COMMAND_LINE), result.build())));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "<img src=x> <!-- a",
        "![a](b) [c]: d",
        "`a ``b` ``` c`",
        "*a* __b__ ~~c~~ $d$ | e\\",
        "https://a.example me@b.example",
        "&amp; ... ; ()"
      })
  void userTextStaysText(String text) {
    String escaped = text.replace("&", "&amp;").replace("<", "&lt;").replace(">", "&gt;");
    String html =
        html(new ResultBuilder(root).finding(finding("a-rule", Site.startOf(text), text)));

    assertThat(html.replaceAll("</?code>", ""))
        .contains("<li><strong>a-rule</strong> at " + escaped + ":1:1: " + escaped + "</li>");
  }

  @Test
  void mentionsReferencesAndEmojiAreCode() {
    assertThat(MarkdownText.prose("Add @Transactional, see #12 or :x: now."))
        .isEqualTo("Add `@Transactional`, see `#12` or `:x`: now.");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "Declare a bean of type `AfterRollbackProcessor<Object, Object>`: `new A<>(new B(1, 2), true)`.",
        "Send a key: `header(\"Idempotency-Key\", eventId)` on the request.",
        "Commit `new OffsetAndMetadata(record.offset() + 1)`.",
        "Send `offset() + 1` of the last record, and `seek()` to the new one.",
        "Add `properties = @Property(name = \"a ) b\", value = \"1\")` to `@KafkaListener`.",
        "Send on every delivery: `if (isNew) { save(...); } send(...)`;",
        "Declare that in `.eoslint.yml`: `effects: [{type: a.B, repeats: [c]}]`",
        "Set `spring.kafka.consumer.enable-auto-commit: false`",
        "Set `a.isolation-level: read_committed` in `application.yml`.",
        "Insert it with `ON CONFLICT DO NOTHING` or MERGE.",
        "Use `\"tx-\" + System.getenv().getOrDefault(\"HOSTNAME\", id) + \"-\"`",
        "Write one with `'eoslint map --format json'`.",
        "Id `'tx-<value of api.secret>-'` is shared.",
        "HTTP POST (in a loop, as here) ignores `group.id`: the consumer's own counts.",
        "Call `setA()` (`setB()` before Spring Kafka `3.2`).",
        "A stray `open(` stays  apart."
      })
  void codeStaysInOnePiece(String markdown) {
    assertThat(MarkdownText.prose(markdown.replace("`", ""))).isEqualTo(markdown);
  }

  @Test
  void listsAnUnreadableFileOnce() {
    ResultBuilder result =
        new ResultBuilder(root)
            .gap("B.java")
            .notice(Notice.Level.INCOMPLETE, Site.startOf("B.java"), "Broken.");

    assertThat(html(result))
        .containsOnlyOnce("B.java")
        .contains("<h3>Not checked", "Fix: Review it.");
  }

  @Test
  void fitsIntoACommentAndCountsTheRest() {
    ResultBuilder result = new ResultBuilder(root);
    for (int index = 0; index < 100; index++) {
      result.finding(finding("a-rule", Site.startOf("A" + index + ".java"), "a".repeat(1000)));
    }
    String page = Written.text(new MarkdownReport(Commands.COMMAND_LINE), result.build());
    long shown = page.lines().filter(line -> line.startsWith("- ")).count();

    assertThat(shown).isPositive();
    assertThat(page).hasSizeLessThan(65_536).contains("Not shown: " + (100 - shown) + " more.");
  }
}
