package dev.eoslint.reports;

import static dev.eoslint.reports.MapSample.relay;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.eoslint.analyzer.lint.LintResult;
import dev.eoslint.analyzer.model.guarantee.PipelineVerdict;
import dev.eoslint.analyzer.model.guarantee.Topic;
import java.nio.file.Path;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The browser tests, which {@code .ci/run map} runs, show the page and the diagrams. */
final class MapFormatTest {

  private static final Topic ORDERS = new Topic("orders", true);

  @TempDir private Path root;

  private String written(MapFormat format, LintResult result) {
    return Written.text(format.report(new ReportOptions("0.1.0", root)), result);
  }

  private LintResult writingTo(String topic) {
    return MapSample.of(root, relay("Relay.run", ORDERS, new Topic(topic, true)));
  }

  private JsonNode pageData(LintResult result) {
    String page = written(MapFormat.HTML, result);
    int start = page.indexOf('>', page.indexOf("<script id=\"data\"")) + 1;
    return Written.parsed(page.substring(start, page.indexOf("</script>", start)));
  }

  @Test
  void textIsATable() {
    assertThat(written(MapFormat.TEXT, MapSample.shop(root, 7)))
        .isEqualTo(Written.resource("shop-map.txt"));
  }

  @Test
  void markdownIsTheSameWhereverTheCodeStands() {
    assertThat(written(MapFormat.MARKDOWN, MapSample.shop(root, 7)))
        .isEqualTo(Written.resource("shop-map.md"))
        .isEqualTo(written(MapFormat.MARKDOWN, MapSample.shop(root.resolve("other"), 90)));
  }

  @Test
  void jsonFollowsItsSchema() {
    JsonNode json = Written.parsed(written(MapFormat.JSON, MapSample.shop(root, 7)));

    assertThat(Written.schemaErrors("eoslint-map-1.schema.json", json)).isEmpty();
    assertThat(json.at("/pipelines/2/effects/0/verdict").asText()).isEqualTo("effectively-once");
    assertThat(json.at("/pipelines/2/assumptions/0/location/startLine").asInt()).isEqualTo(7);
    assertThat(json.at("/pipelines/2/promises/0/kept").asBoolean()).isTrue();
    assertThat(json.at("/routes/0/weakestLink").asText()).isEqualTo("billing:Billing.on");
  }

  @ParameterizedTest
  @EnumSource(names = {"TEXT", "MARKDOWN"})
  void saysThatThereAreNoPipelines(MapFormat format) {
    assertThat(written(format, MapSample.of(root))).endsWith("No Kafka pipelines were found.\n");
  }

  @ParameterizedTest
  @EnumSource(MapFormat.class)
  void givesNoCommandFromUserText(MapFormat format) {
    assertThat(written(format, writingTo("a\n::debug::b ##[error] \u001B \u202E")))
        .doesNotContain("\n::debug", "##[", "\u001B", "\u202E");
  }

  @Test
  void markdownKeepsATopicInItsCellAndItsLabel() {
    assertThat(written(MapFormat.MARKDOWN, writingTo("a|`b\"]%%")))
        .contains("| `` a\\|`b\"]%% `` |", "([\"a#124;#96;b#34;#93;#37;#37;\"])");
  }

  @Test
  void markdownLeavesOutADiagramThatMermaidWouldRefuse() {
    PipelineVerdict[] many =
        IntStream.range(0, 250)
            .mapToObj(number -> relay("R" + number, ORDERS, ORDERS))
            .toArray(PipelineVerdict[]::new);

    assertThat(written(MapFormat.MARKDOWN, MapSample.of(root, many)))
        .contains("too large for Mermaid", "| `R249` |")
        .doesNotContain("```mermaid");
  }

  @Test
  void pageKeepsATopicInItsData() {
    String topic = "</script><!-- {{script}} $1";

    assertThat(pageData(writingTo(topic)).at("/map/pipelines/0/outputs/0/topic").asText())
        .isEqualTo(topic);
  }

  @Test
  void pageAttachesFindingsWithMaskedCodeToTheirPipelines() {
    JsonNode finding = pageData(MapSample.shop(root, 1)).at("/groups/0/findings/0");

    assertThat(finding.at("/pipelines"))
        .map(JsonNode::asText)
        .containsExactly("billing:Billing.on");
    assertThat(finding.at("/lines/0").asText()).isEqualTo("  submit(\"*******\");");
  }

  @Test
  void pageIsTheSameOnEveryRun() {
    assertThat(written(MapFormat.HTML, MapSample.shop(root, 7)))
        .isEqualTo(written(MapFormat.HTML, MapSample.shop(root, 7)));
  }

  @Test
  void onlyResolvedTopicsConnectPipelines() {
    Topic unresolved = new Topic("<unknown>", false);
    LintResult result =
        MapSample.of(
            root,
            relay("A", unresolved, unresolved),
            relay("B", unresolved, ORDERS),
            relay("C", ORDERS, ORDERS));

    assertThat(pageData(result).at("/diagrams"))
        .map(diagram -> String.join(" ", diagram.findValuesAsText("title")))
        .containsExactly("<unknown> B orders C", "<unknown> A <unknown>");
  }
}
