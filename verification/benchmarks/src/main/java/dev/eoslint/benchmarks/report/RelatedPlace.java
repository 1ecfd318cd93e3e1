package dev.eoslint.benchmarks.report;

import com.fasterxml.jackson.databind.JsonNode;

/** A place that explains a finding or repeats its mistake. No field of the report tells which. */
public record RelatedPlace(Place place, String label) {

  static RelatedPlace of(JsonNode node) {
    return new RelatedPlace(Json.place(node), node.path("label").asText());
  }
}
