package dev.eoslint.benchmarks.report;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;

/**
 * A pipeline as the map has it.
 *
 * @param id its id
 * @param consumes whether it reads records, as opposed to code that only sends
 * @param verdict the word of its verdict
 */
public record MappedPipeline(
    String id,
    boolean consumes,
    String verdict,
    Place place,
    List<Write> outputs,
    List<Write> effects) {

  /** An output or an effect, at the first of its places. */
  public record Write(String id, String verdict, Place place) {}

  static MappedPipeline of(JsonNode node) {
    return new MappedPipeline(
        node.path("id").asText(),
        !node.path("kind").asText().equals("producer"),
        node.path("verdict").asText(),
        Json.place(node),
        Json.list(node.path("outputs"), MappedPipeline::write),
        Json.list(node.path("effects"), MappedPipeline::write));
  }

  private static Write write(JsonNode node) {
    return new Write(node.path("id").asText(), node.path("verdict").asText(), Json.place(node));
  }
}
