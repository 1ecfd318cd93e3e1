package dev.eoslint.benchmarks.report;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * What eoslint reports on one tree.
 *
 * @param javaFiles how many Java files it has seen
 * @param analyzedFiles how many files it has analysed
 * @param findings the findings in the order of the report
 * @param notAnalyzed what was not analysed, as messages with their place
 * @param gaps the coverage gaps
 * @param unchecked the places that each main check, by its name, has not checked or has set aside
 * @param effects the places of the rows of the check on effects, by their outcome
 */
public record TreeReport(
    int javaFiles,
    int analyzedFiles,
    List<ReportedFinding> findings,
    List<String> notAnalyzed,
    List<ReportedGap> gaps,
    Map<String, List<Place>> unchecked,
    Map<String, List<Place>> effects) {

  static final TreeReport NONE =
      new TreeReport(0, 0, List.of(), List.of(), List.of(), Map.of(), Map.of());

  /** The version of the format that this class reads. */
  private static final int SCHEMA_VERSION = 1;

  public TreeReport {
    findings = List.copyOf(findings);
    notAnalyzed = List.copyOf(notAnalyzed);
    gaps = List.copyOf(gaps);
    unchecked = Map.copyOf(unchecked);
    effects = Map.copyOf(effects);
  }

  /**
   * Reads a report.
   *
   * @param repository the repository that it is about
   * @throws IOException when the text is no such report
   */
  static TreeReport parse(String repository, String json) throws IOException {
    JsonNode root = Json.read(json);
    if (root.path("schemaVersion").asInt() != SCHEMA_VERSION) {
      throw new IOException("The report is not of version " + SCHEMA_VERSION + ".");
    }
    List<ReportedFinding> findings = new ArrayList<>();
    root.path("findings").forEach(node -> findings.add(finding(repository, node)));
    List<String> notAnalyzed = new ArrayList<>();
    for (JsonNode node : root.path("diagnostics")) {
      if (node.path("level").asText().equals("incomplete")) {
        notAnalyzed.add(Json.place(node).where() + "  " + node.path("message").asText());
      }
    }
    JsonNode summary = root.path("summary");
    return new TreeReport(
        summary.path("javaFiles").asInt(),
        summary.path("analyzedFiles").asInt(),
        findings,
        notAnalyzed,
        Json.list(root.path("coverage").path("gaps"), ReportedGap::of),
        unchecked(root.path("mainChecks")),
        effects(root.path("mainChecks")));
  }

  private static Map<String, List<Place>> effects(JsonNode rows) {
    return rows.valueStream()
        .filter(row -> row.path("check").asText().equals("effects"))
        .collect(
            Collectors.groupingBy(
                row -> row.path("outcome").asText(),
                Collectors.mapping(Json::place, Collectors.toList())));
  }

  private static Map<String, List<Place>> unchecked(JsonNode rows) {
    return rows.valueStream()
        .filter(row ->
            row.path("outcome").asText().equals("not-checked") || row.path("setAside").asBoolean())
        .collect(
            Collectors.groupingBy(
                row -> row.path("check").asText(),
                Collectors.mapping(Json::place, Collectors.toList())));
  }

  private static ReportedFinding finding(String repository, JsonNode node) {
    List<Place> related = new ArrayList<>();
    node.path("related").forEach(other -> related.add(Json.place(other)));
    node.path("path").forEach(call -> related.add(Json.place(call)));
    return new ReportedFinding(
        repository,
        node.path("rule").asText(),
        node.path("severity").asText(),
        node.path("confidence").asText(),
        node.path("message").asText(),
        Json.place(node),
        related,
        node.path("evidence").asText(),
        node.path("lowered").asBoolean(),
        Json.list(node.path("related"), RelatedPlace::of));
  }
}
