package dev.eoslint.reports;

import static dev.eoslint.reports.JsonFields.location;
import static dev.eoslint.reports.JsonFields.objects;
import static dev.eoslint.reports.JsonFields.strings;
import static java.util.stream.Collectors.joining;

import com.fasterxml.jackson.core.JsonGenerator;
import dev.eoslint.analyzer.lint.LintResult;
import dev.eoslint.analyzer.lint.account.CheckedItem;
import dev.eoslint.analyzer.lint.account.MainCheck;
import dev.eoslint.analyzer.lint.account.MainCheckAccount;
import dev.eoslint.analyzer.model.CoverageGap;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.model.guarantee.Guarantee;
import dev.eoslint.analyzer.model.guarantee.PipelineVerdict;
import dev.eoslint.analyzer.rule.Finding;
import dev.eoslint.analyzer.rule.FixDetails;
import dev.eoslint.analyzer.rule.RelatedSite;
import dev.eoslint.analyzer.source.DeepStack;
import dev.eoslint.reports.DiagramLayout.Arrow;
import dev.eoslint.reports.DiagramLayout.Box;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** What the script of the HTML map shows. {@code page.d.ts} has the types. */
final class MapPageData {

  private static final int SHOWN_LINES = 8;
  private static final int LONGEST_LINE = 400;

  private final JsonGenerator json;
  private final LintResult result;
  private final Commands commands;
  private final Sources sources;
  private final BoxLabels labels;

  MapPageData(JsonGenerator json, LintResult result, Commands commands) {
    this.commands = commands;
    this.json = json;
    this.result = result;
    this.sources = new Sources(result);
    this.labels = new BoxLabels(result.guarantees().withPeers().pipelines());
  }

  void write(String toolVersion, MapHtmlReport.View firstView) throws IOException {
    json.writeStartObject();
    json.writeStringField("project", result.guarantees().neighborhood().project().orElse(""));
    json.writeStringField("firstView", Wording.identifier(firstView));
    objects(json, "verdicts", List.of(Guarantee.values()), this::words);
    json.writeStringField(
        "summary", SummaryLine.of(result, Optional.empty(), commands).replace('\n', ' '));
    List<CoverageGap> gaps =
        firstView == MapHtmlReport.View.MAP
            ? result.coverage().allGaps()
            : result.coverage().gaps();
    json.writeStringField("gapSummary", gaps.isEmpty() ? "" : SummaryLine.ofGaps(gaps));
    boolean drops = result.guarantees().withPeers().pipelines().stream().anyMatch(MapRow::isMarked);
    json.writeStringField("dropNote", drops ? VerdictWords.DROP_NOTE : "");
    json.writeFieldName("map");
    new MapJsonReport(toolVersion).write(result, json);
    objects(json, "diagrams", Diagram.allOf(result.guarantees().withPeers()), this::diagram);
    JsonFields.mainChecks(json, result.coverage().mainChecks().items());
    objects(
        json, "groups", FindingGroup.of(result.inReadingOrder(), new Sources(result)), this::group);
    objects(
        json,
        "accepted",
        result.known().all().sorted().toList(),
        it -> finding(it, "Not new: the baseline or the merge base has it."));
    objects(
        json,
        "suppressed",
        result.suppressed(),
        it -> finding(it.finding(), "Suppressed: " + it.reason()));
    objects(
        json,
        "notChecked",
        firstView == MapHtmlReport.View.MAP ? PageGap.ofMap(result) : PageGap.ofCheck(result),
        this::notChecked);
    json.writeEndObject();
  }

  private void words(Guarantee verdict) throws IOException {
    json.writeStringField("verdict", verdict.label());
    json.writeStringField("name", VerdictWords.name(verdict));
    json.writeStringField("meaning", VerdictWords.meaning(verdict));
  }

  private void group(FindingGroup group) throws IOException {
    cause(group.cause());
    objects(json, "findings", group.members(), finding -> finding(finding, ""));
    objects(
        json,
        "fixes",
        group.fixes(),
        fix -> {
          json.writeStringField("fix", commands.inFix(fix.text()));
          snippet(fix.snippet());
          objects(json, "places", fix.members(), member -> JsonFields.range(json, member.site()));
        });
  }

  private void cause(Optional<FixDetails.Cause> cause) throws IOException {
    if (cause.isPresent()) {
      json.writeObjectFieldStart("cause");
      json.writeStringField("text", cause.get().message());
      location(json, cause.get().site());
      json.writeEndObject();
    }
  }

  private void snippet(Optional<FixDetails.Snippet> snippet) throws IOException {
    strings(json, "snippet", snippet.stream().flatMap(code -> code.text().lines()).toList());
  }

  /** Returns the main checks that a finding fails, or reports as not checked. */
  private List<String> checksOf(Finding finding) {
    Stream<MainCheck> ofItems =
        result.coverage().mainChecks().items().stream()
            .filter(item ->
                finding.rule().equals(MainCheckAccount.RULE)
                    ? item.grounds().isEmpty() && item.site().equals(finding.site())
                    : item.findings().contains(finding))
            .map(CheckedItem::check);
    return Stream.concat(MainCheck.of(finding.rule()).stream(), ofItems)
        .distinct()
        .map(MainCheck::word)
        .toList();
  }

  private void finding(Finding finding, String status) throws IOException {
    json.writeStringField("rule", finding.rule());
    json.writeStringField("severity", finding.severity().word());
    json.writeStringField("message", finding.message());
    json.writeStringField("why", finding.why());
    json.writeStringField("fix", commands.inFix(finding.fix()));
    snippet(finding.fixDetails().snippet());
    strings(json, "checks", checksOf(finding));
    json.writeStringField("status", status);
    place(finding.site());
    objects(json, "related", finding.related(), this::related);
    JsonFields.counterexample(json, finding.counterexample());
    Excerpt code = sources.excerpt(finding).orElse(new Excerpt(1, List.of()));
    json.writeNumberField("firstLine", code.firstLine());
    strings(
        json,
        "lines",
        code.lines().stream().limit(SHOWN_LINES).map(MapPageData::shortened).toList());
  }

  private static String shortened(String line) {
    return line.length() > LONGEST_LINE ? line.substring(0, LONGEST_LINE) + "…" : line;
  }

  private void related(RelatedSite place) throws IOException {
    json.writeStringField("text", place.label());
    location(json, place.site());
  }

  private void notChecked(PageGap item) throws IOException {
    Entry entry = item.entry();
    json.writeStringField("title", item.title());
    json.writeStringField("name", entry.label());
    json.writeStringField("message", entry.message());
    strings(json, "details", entry.details().stream().map(commands::inFix).toList());
    strings(json, "verdicts", item.verdicts());
    snippet(item.fixDetails().snippet());
    cause(item.fixDetails().cause());
    if (item.verdicts().isEmpty()) {
      place(entry.site());
    } else {
      // The details of a pipeline show such a gap with its verdict already.
      location(json, entry.site());
      strings(json, "pipelines", List.of());
    }
  }

  private void place(Site site) throws IOException {
    location(json, site);
    strings(
        json,
        "pipelines",
        result.guarantees().map().pipelines().stream()
            .filter(pipeline -> pipeline.covers(site))
            .map(PipelineVerdict::id)
            .toList());
  }

  private void diagram(Diagram diagram) throws IOException {
    // ELK recurses along the paths of the graph.
    DiagramLayout layout = DeepStack.call(() -> DiagramLayout.of(diagram, labels));
    json.writeBooleanField("downward", layout.downward());
    box("bounds", layout.bounds());
    objects(
        json,
        "nodes",
        indices(diagram.nodes()),
        i -> node(diagram.nodes().get(i), layout.boxes().get(i)));
    objects(
        json,
        "edges",
        indices(diagram.edges()),
        i -> edge(diagram.edges().get(i), layout.arrows().get(i), diagram));
  }

  private void node(Diagram.Node node, Box box) throws IOException {
    json.writeStringField("kind", Wording.identifier(node.kind()));
    json.writeStringField("id", node.id());
    BoxLabels.Label label = labels.of(node);
    json.writeStringField("title", label.title());
    json.writeStringField("detail", label.detail());
    json.writeStringField("place", label.place());
    verdict(node.guarantee(), node.dropsRecords());
    json.writeStringField("mechanism", node.mechanism());
    if (node.ofPeer()) {
      json.writeBooleanField("ofPeer", true);
    }
    box("box", box);
  }

  private void edge(Diagram.Edge edge, Arrow arrow, Diagram diagram) throws IOException {
    json.writeNumberField("from", diagram.nodes().indexOf(edge.from()));
    json.writeNumberField("to", diagram.nodes().indexOf(edge.to()));
    verdict(edge.guarantee(), edge.dropsRecords());
    json.writeStringField(
        "points", arrow.points().stream().map(it -> it.x() + "," + it.y()).collect(joining(" ")));
    if (arrow.label().isPresent()) {
      box("label", arrow.label().get());
    }
  }

  private void verdict(Optional<Guarantee> guarantee, boolean dropsRecords) throws IOException {
    if (guarantee.isPresent()) {
      json.writeStringField("verdict", guarantee.get().label());
      json.writeBooleanField("dropsRecords", dropsRecords);
    }
  }

  private void box(String field, Box box) throws IOException {
    json.writeObjectFieldStart(field);
    json.writeNumberField("x", box.x());
    json.writeNumberField("y", box.y());
    json.writeNumberField("width", box.width());
    json.writeNumberField("height", box.height());
    json.writeEndObject();
  }

  private static List<Integer> indices(List<?> items) {
    return IntStream.range(0, items.size()).boxed().toList();
  }
}
