package dev.eoslint.reports;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.eoslint.analyzer.model.Counterexample;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.rule.Confidence;
import dev.eoslint.analyzer.rule.Finding;
import dev.eoslint.analyzer.rule.FixDetails;
import dev.eoslint.analyzer.rule.Severity;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.IntStream;
import org.commonmark.parser.Parser;
import org.commonmark.renderer.html.HtmlRenderer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Reports for people print one message for a cause, and the others keep every place. */
final class SharedCauseReportsTest {
  private static final String FILE = "Ferry.java";
  private static final String CODE = "if (isNew(<id>)) {\n  write();\n}";
  private static final FixDetails.Cause CAUSE =
      new FixDetails.Cause(line(1), "The listener has no duplicate check.");

  private final ByteArrayOutputStream closing = new ByteArrayOutputStream();
  @TempDir private Path root;
  private ResultBuilder result;

  @BeforeEach
  void startResult() {
    result =
        new ResultBuilder(root)
            .file(FILE, "void on() {\n  a();\n  b();\n  c();\n  d();\n  e();\n  f();\n}\n");
  }

  @Test
  void terminalListsAFewPlacesAndCountsTheRest() {
    addWrites(Severity.WARNING);

    assertThat(frames())
        .isEqualTo(
            """
            Ferry.java:1:3: warning [a-rule]
            The listener has no duplicate check.
              Ferry.java:2 | a();
              Ferry.java:3 | b();
              Ferry.java:4 | c();
              Ferry.java:5 | d();
              and 2 more (--verbose lists all)
              why: A retry repeats it.
              fix: Skip known ids.
                if (isNew(<id>)) {
                  write();
                }
              note: To accept a place, put '// eoslint:ignore[a-rule] <reason>' above it.

            """);
  }

  @Test
  void everyPlaceIsInTheVerboseAndOneLineLayoutsAndInAnnotations() {
    addWrites(Severity.WARNING);

    assertThat(Written.text(console().verbose(), result.build()).lines())
        .filteredOn("It is not idempotent."::equals)
        .hasSize(6);
    assertThat(written(ReportFormat.TEXT)).hasLineCount(6);
    assertThat(written(ReportFormat.GITHUB)).hasLineCount(6);
  }

  @Test
  void infosOfOneCauseCountAsOneTowardTheLimit() {
    addWrites(Severity.INFO);

    assertThat(frames()).contains("and 2 more (").doesNotContain("Not shown");
  }

  @Test
  void severitiesStayApartAndShareOneWhyAndCode() {
    add(2, "a-rule", Severity.WARNING, "Skip known ids.", CODE);
    add(3, "a-rule", Severity.INFO, "Skip known ids.", CODE);

    assertThat(frames())
        .containsSubsequence("2:3: warning", "3:3: info", "above, for Ferry.java:2.")
        .containsOnlyOnce("A retry repeats it.")
        .containsOnlyOnce("write();");
  }

  @Test
  void memberKeepsItsOwnRuleAndFix() {
    add(2, "a-rule", Severity.WARNING, "Skip known ids.", CODE);
    add(3, "b-rule", Severity.WARNING, "Send a key.", "key(1);");
    add(4, "b-rule", Severity.WARNING, "Send a key.", "key(2);");

    assertThat(frames())
        .containsSubsequence(
            "b(); [b-rule]",
            "fix: For line 2: Skip known ids.",
            "fix: For line 3, line 4: Send a key.",
            "For line 3:\n    key(1);",
            "For line 4:\n    key(2);");
  }

  @Test
  void narrowTerminalWrapsNoCodeAndObeysNone() throws IOException {
    String code = "insert(" + "column, ".repeat(20) + "id);";
    add(2, "a-rule", Severity.WARNING, "Skip known ids.", code + "\n::error::a \u001B[2J");
    ByteArrayOutputStream out = new ByteArrayOutputStream();

    console().write(result.build(), new WrappingStream(out, 50));

    assertThat(out.toString(UTF_8)).contains(code).doesNotContain("::error", "\u001B");
  }

  @Test
  void terminalAndBuildEndWithCountsAndRepeatNoFinding() {
    addWrites(Severity.WARNING);
    add(8, "b-rule", Severity.ERROR, "Send a key.", "key();");

    assertThat(frames()).containsOnlyOnce("The listener has no duplicate check.");
    assertThat(closing.toString(UTF_8) + failure())
        .contains("1 error, 1 warning", "-Deoslint.at=Ferry.java:8")
        .doesNotContain("not idempotent", "no duplicate check", "write();");
  }

  @Test
  void markdownFencesTheCodeOnceWhateverItHolds() {
    add(2, "a-rule", Severity.WARNING, "Skip known ids.", "```\n<img>");
    add(3, "a-rule", Severity.WARNING, "Skip known ids.", "```\n<img>");

    assertThat(
            HtmlRenderer.builder()
                .build()
                .render(Parser.builder().build().parse(written(ReportFormat.MARKDOWN))))
        .contains(CAUSE.message(), "Ferry.java:2:3", "Ferry.java:3:3")
        .containsOnlyOnce("<code class=\"language-java\">```\n&lt;img&gt;\n</code>");
  }

  @Test
  void jsonAndSarifGiveEachPlaceItsCode() {
    addWrites(Severity.WARNING);
    JsonNode json = Written.parsed(written(ReportFormat.JSON));
    JsonNode sarif = Written.parsed(written(ReportFormat.SARIF));

    assertThat(Written.schemaErrors("eoslint-report-1.schema.json", json)).isEmpty();
    assertThat(Written.schemaErrors("sarif-2.1.0.json", sarif)).isEmpty();
    assertThat(json.at("/findings/5/cause/message").asText()).isEqualTo(CAUSE.message());
    for (JsonNode last :
        List.of(json.at("/findings/5"), sarif.at("/runs/0/results/5/properties"))) {
      assertThat(last.path("fixCode").asText()).isEqualTo(CODE);
      assertThat(last.path("fixCodeLanguage").asText()).isEqualTo("java");
    }
  }

  @Test
  void whyShowsTheCode() {
    addWrites(Severity.WARNING);

    assertThat(
            Written.text(
                new WhyReport(FILE, OptionalInt.of(7), false, "1", Commands.COMMAND_LINE),
                result.build()))
        .contains(CODE.indent(4));
  }

  private void addWrites(Severity severity) {
    IntStream.rangeClosed(2, 7)
        .forEach(line -> add(line, "a-rule", severity, "Skip known ids.", CODE));
  }

  private void add(int number, String rule, Severity severity, String fix, String code) {
    result.finding(
        new Finding(
            rule,
            severity,
            Confidence.HIGH,
            "It is not idempotent.",
            line(number),
            List.of(),
            List.of(),
            "A retry repeats it.",
            fix,
            Counterexample.NONE,
            List.of(),
            Optional.empty(),
            false,
            List.of(),
            new FixDetails(Optional.of(FixDetails.Snippet.java(code)), Optional.of(CAUSE))));
  }

  private static Site line(int number) {
    return new Site(FILE, number, 3, number, 6);
  }

  private ConsoleReport console() {
    return new ConsoleReport(ConsoleStyle.FRAMES, root, closing, Optional.empty());
  }

  private String frames() {
    return Written.text(console(), result.build());
  }

  private String failure() {
    return BuildFailure.inMaven(result.build(), root).message(root).orElseThrow();
  }

  private String written(ReportFormat format) {
    return Written.text(format.report(new ReportOptions("1", root)), result.build());
  }
}
