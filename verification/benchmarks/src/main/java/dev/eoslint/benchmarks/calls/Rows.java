package dev.eoslint.benchmarks.calls;

import com.fasterxml.jackson.databind.JsonNode;
import com.github.javaparser.Position;
import com.github.javaparser.ast.Node;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The rows of a report's check of effects. */
final class Rows {
  private final Sources sources;
  private final Map<String, List<JsonNode>> byFile;

  Rows(JsonNode report, Sources sources) {
    this.sources = sources;
    this.byFile =
        report
            .path("mainChecks")
            .valueStream()
            .filter(row -> row.path("check").asText().equals("effects"))
            .collect(Collectors.groupingBy(row -> row.at("/location/path").asText()));
  }

  /** Returns whether a call has a row. The links of a chain start at one place, and share it. */
  boolean include(Node call) {
    return at(call).findAny().isPresent();
  }

  /**
   * Returns whether a row on a call or an annotation speaks for the code behind it. One that only
   * denies an effect does not, since that code may prove it wrong.
   */
  boolean cover(Node place) {
    return at(place)
        .anyMatch(row ->
            row.path("setAside").asBoolean()
                || !(row.path("outcome").asText().equals("not-applicable")
                    || row.path("grounds").asText().equals("no-effect")));
  }

  private Stream<JsonNode> at(Node node) {
    Position begin = node.getBegin().orElseThrow();
    return byFile.getOrDefault(sources.fileOf(node), List.of()).stream()
        .filter(row -> startOf(row).equals(begin));
  }

  static Position startOf(JsonNode located) {
    return new Position(
        located.at("/location/startLine").asInt(), located.at("/location/startColumn").asInt());
  }
}
