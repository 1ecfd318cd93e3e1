package dev.eoslint.benchmarks.report;

import com.fasterxml.jackson.databind.JsonNode;

/** A coverage gap as a report has it. */
public record ReportedGap(String kind, String reason, Place place, boolean advisory) {

  static ReportedGap of(JsonNode node) {
    return new ReportedGap(
        node.path("kind").asText(),
        node.path("reason").asText(),
        Json.place(node),
        node.path("advisory").asBoolean());
  }
}
