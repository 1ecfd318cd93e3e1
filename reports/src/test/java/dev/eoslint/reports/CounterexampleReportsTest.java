package dev.eoslint.reports;

import static dev.eoslint.reports.ChargeSample.BILLING;
import static dev.eoslint.reports.ChargeSample.LOST_CHARGE;
import static dev.eoslint.reports.ChargeSample.at;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.eoslint.analyzer.lint.LintResult;
import dev.eoslint.analyzer.model.Counterexample;
import dev.eoslint.analyzer.model.Counterexample.Kind;
import dev.eoslint.analyzer.model.Counterexample.Step;
import java.io.OutputStream;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.Stream;
import org.commonmark.ext.autolink.AutolinkExtension;
import org.commonmark.parser.Parser;
import org.commonmark.renderer.html.HtmlRenderer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The browser tests, which {@code .ci/run map} runs, show the timeline. */
final class CounterexampleReportsTest {

  private static final String HOSTILE = "a\n::debug::b ##[error] \u001B \u202E";
  private static final List<String> KINDS =
      List.of("action", "fault", "recovery", "action", "harm");

  @TempDir private Path root;

  private ReportOptions options() {
    return new ReportOptions("0.1.0", root);
  }

  private String written(ReportFormat format, Counterexample steps) {
    return Written.text(format.report(options()), ChargeSample.in(root, steps));
  }

  private String written(MapFormat format, Counterexample steps) {
    return Written.text(format.report(options()), ChargeSample.in(root, steps));
  }

  private String frames(Counterexample steps) {
    return Written.text(
        new ConsoleReport(
            ConsoleStyle.FRAMES, root, OutputStream.nullOutputStream(), Optional.empty()),
        ChargeSample.in(root, steps));
  }

  private String renderedMarkdown(Counterexample steps) {
    Parser parser = Parser.builder().extensions(List.of(AutolinkExtension.create())).build();
    return HtmlRenderer.builder()
        .build()
        .render(parser.parse(written(ReportFormat.MARKDOWN, steps)));
  }

  private static Counterexample only(String file, String text) {
    return new Counterexample(List.of(new Step(Kind.HARM, at(file, 5), text)));
  }

  @Test
  void aTerminalShowsAStepPerLine() {
    assertThat(frames(LOST_CHARGE))
        .contains(
            """
              why: A failed charge is skipped.
              how: 1. the event is marked (line 4)
                   2. the POST fails (Gateway.java:34)
                   3. the record is redelivered (line 1)
                   4. the check skips it (line 3)
                   5. the charge never happens (line 5)
              fix: Mark it afterward.
            """);
  }

  @Test
  void stepsThatOnlyRunTheCodeAgainAreLeftToWhyAndJson() {
    Counterexample twice =
        new Counterexample(
            List.of(
                new Step(Kind.ACTION, at(BILLING, 1), "it arrives"),
                new Step(Kind.ACTION, at(BILLING, 4), "it is written"),
                new Step(Kind.FAULT, at(BILLING, 4), "the process stops"),
                new Step(Kind.RECOVERY, at(BILLING, 1), "it arrives again"),
                new Step(Kind.HARM, at(BILLING, 4), "it is written again")));

    assertThat(frames(twice)).contains("calls Billing.on").doesNotContain("the process stops");
    assertThat(written(ReportFormat.MARKDOWN, twice)).doesNotContain("the process stops");
    assertThat(written(ReportFormat.JSON, twice)).contains("the process stops");
    assertThat(
            Written.text(
                new WhyReport(BILLING, OptionalInt.of(4), false, "1", Commands.COMMAND_LINE),
                ChargeSample.in(root, twice)))
        .contains("3. the process stops");
  }

  @Test
  void aCaughtFailureOnlyNamesWhatIsLost() {
    Counterexample caught =
        new Counterexample(
            List.of(
                new Step(Kind.FAULT, at(BILLING, 3), "the POST fails"),
                new Step(Kind.ACTION, at(BILLING, 4), "the failure is caught"),
                new Step(Kind.HARM, at(BILLING, 3), "the POST is lost")));

    assertThat(frames(caught))
        .contains("Billing.java:3:3: the POST is lost")
        .doesNotContain("how:");
  }

  @Test
  void aPipeStillGetsOneLinePerFinding() {
    assertThat(written(ReportFormat.TEXT, LOST_CHARGE))
        .hasLineCount(1)
        .endsWith(
            """
            A failed charge is skipped. How: 1. the event is marked (line 4); \
            2. the POST fails (Gateway.java:34); 3. the record is redelivered (line 1); \
            4. the check skips it (line 3); 5. the charge never happens (line 5). \
            Fix: Mark it afterward. [a-rule]
            """);
  }

  @Test
  void twoFilesOfOneNameAreToldApart() {
    assertThat(frames(only("other/Billing.java", "it is lost")))
        .contains("1. it is lost (other/Billing.java:5)");
  }

  @ParameterizedTest
  @EnumSource(names = {"GITHUB", "JUNIT"})
  void ciServersListTheSteps(ReportFormat format) {
    assertThat(written(format, LOST_CHARGE))
        .containsSubsequence("How it fails:", "1. the event is marked (line 4)", "5. the charge");
  }

  @ParameterizedTest
  @EnumSource(names = {"GITLAB", "CHECKSTYLE", "SONAR"})
  void serversThatTrackMessagesSeeNoChange(ReportFormat format) {
    assertThat(written(format, LOST_CHARGE)).isEqualTo(written(format, Counterexample.NONE));
  }

  @Test
  void jsonOnlyGainsAField() {
    JsonNode json = Written.parsed(written(ReportFormat.JSON, LOST_CHARGE));
    assertThat(Written.schemaErrors("eoslint-report-1.schema.json", json)).isEmpty();

    JsonNode steps = ((ObjectNode) json.at("/findings/0")).remove("counterexample");

    assertThat(steps.findValuesAsText("kind")).isEqualTo(KINDS);
    assertThat(steps.at("/1/text").asText()).isEqualTo("the POST fails");
    assertThat(steps.at("/1/location/path").asText()).isEqualTo(ChargeSample.GATEWAY);
    assertThat(json).isEqualTo(Written.parsed(written(ReportFormat.JSON, Counterexample.NONE)));
  }

  @Test
  void sarifGainsACodeFlowAfterTheCallPath() {
    JsonNode sarif = Written.parsed(written(ReportFormat.SARIF, LOST_CHARGE));
    JsonNode result = sarif.at("/runs/0/results/0");
    JsonNode without =
        Written.parsed(written(ReportFormat.SARIF, Counterexample.NONE)).at("/runs/0/results/0");
    JsonNode steps = result.at("/codeFlows/1/threadFlows/0/locations");

    assertThat(Written.schemaErrors("sarif-2.1.0.json", sarif)).isEmpty();
    assertThat(result.at("/codeFlows/1/message/text").asText()).isEqualTo("How it fails");
    assertThat(steps).map(step -> step.at("/kinds/0").asText()).isEqualTo(KINDS);
    assertThat(steps.findValuesAsText("executionOrder")).containsExactly("1", "2", "3", "4", "5");
    assertThat(steps.findValuesAsText("startLine")).containsExactly("4", "34", "1", "3", "5");
    for (String same : List.of("/codeFlows/0", "/message", "/partialFingerprints")) {
      assertThat(result.at(same)).isNotEmpty().isEqualTo(without.at(same));
    }
  }

  @Test
  void sarifMakesNoLinkOfAStep() {
    JsonNode sarif = Written.parsed(written(ReportFormat.SARIF, only(BILLING, "[a](1)")));

    assertThat(sarif.at("/runs/0/results/0/codeFlows/1/threadFlows").findValuesAsText("text"))
        .containsExactly("\\[a](1)");
  }

  @Test
  void markdownHasANumberedList() {
    assertThat(renderedMarkdown(LOST_CHARGE))
        .contains(
            """
            <li>How it fails:
            <ol>
            <li>the event is marked (line 4)</li>
            <li>the POST fails (<code>Gateway.java:34</code>)</li>
            """);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "<img src=x> <!-- a",
        "![a](b) *c* `d",
        "https://a.example",
        "- a",
        "1. a",
        "2) a",
        "# a",
        "> a",
        "``` a",
        "     a"
      })
  void markdownKeepsAStepText(String text) {
    String escaped = text.replace("<", "&lt;").replace(">", "&gt;");

    assertThat(renderedMarkdown(only(BILLING, text)).replaceAll("</?code>", ""))
        .contains("<ol>\n<li>" + escaped + " (line 5)</li>\n</ol>");
  }

  @Test
  void theMapPrintsSharedStepsOnce() {
    assertThat(written(MapFormat.TEXT, LOST_CHARGE).replace('\\', '/'))
        .containsOnlyOnce("the POST fails")
        .doesNotContain("A crash repeats it.")
        .contains(
            """

            Loss: The check skips marked events.
              shop/Billing.java:3:3 (Billing.on)
            Loss: The mark comes first.
              shop/Billing.java:4:3 (Billing.on)
                1. the event is marked (line 4)
                2. the POST fails (Gateway.java:34)
                3. the record is redelivered (line 1)
                4. the check skips it (line 3)
                5. the charge never happens (line 5)

            """);
  }

  @Test
  void theMapsJsonHasTheStepsOfEachWeakness() {
    JsonNode json = Written.parsed(written(MapFormat.JSON, LOST_CHARGE));
    JsonNode weaknesses = json.at("/pipelines/0/effects/0/weaknesses");

    assertThat(Written.schemaErrors("eoslint-map-1.schema.json", json)).isEmpty();
    assertThat(weaknesses.at("/0/counterexample").findValuesAsText("kind")).isEqualTo(KINDS);
    assertThat(weaknesses).map(it -> it.has("counterexample")).containsExactly(true, true, false);
  }

  @Test
  void theCommittedMapHasNoSteps() {
    assertThat(written(MapFormat.MARKDOWN, LOST_CHARGE))
        .isEqualTo(written(MapFormat.MARKDOWN, Counterexample.NONE));
  }

  @Test
  void thePageKeepsAStepInItsData() {
    String text = "</script><!-- {{script}} $1";
    String page = written(ReportFormat.HTML, only(BILLING, text));
    int start = page.indexOf('>', page.indexOf("<script id=\"data\"")) + 1;
    JsonNode data = Written.parsed(page.substring(start, page.indexOf("</script>", start)));

    assertThat(data.at("/groups/0/findings/0/counterexample/0/text").asText()).isEqualTo(text);
    assertThat(data.at("/map/pipelines/0/weaknesses/0/counterexample/0/text").asText())
        .isEqualTo(text);
  }

  @Test
  void noStepGivesACommand() {
    Counterexample steps = only(HOSTILE, HOSTILE);
    LintResult result = ChargeSample.in(root, steps);
    List<String> maven = new MavenConsoleLines(result).details(result.findings().get(0));

    assertThat(
            Stream.of(
                    Stream.of(ReportFormat.values()).map(format -> written(format, steps)),
                    Stream.of(MapFormat.values()).map(format -> written(format, steps)),
                    Stream.of(frames(steps)),
                    maven.stream())
                .flatMap(texts -> texts))
        .allSatisfy(
            text -> assertThat(text).doesNotContain("\n::debug", "##[", "\u001B", "\u202E"));
  }
}
