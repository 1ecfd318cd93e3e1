package dev.eoslint.benchmarks.report;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/** Reads what the reports of {@code check} and {@code map} have in common. */
final class Json {
  private static final ObjectMapper MAPPER = new ObjectMapper();

  private Json() {}

  static JsonNode read(String text) throws IOException {
    return MAPPER.readTree(text);
  }

  static boolean hasList(String text, String field) {
    try {
      return read(text).path(field).isArray();
    } catch (IOException malformed) {
      return false;
    }
  }

  static <T> List<T> list(JsonNode array, Function<JsonNode, T> reader) {
    List<T> values = new ArrayList<>();
    array.forEach(node -> values.add(reader.apply(node)));
    return List.copyOf(values);
  }

  /** Returns the location of {@code node}, or the first of several. */
  static Place place(JsonNode node) {
    JsonNode location =
        node.has("locations") ? node.path("locations").path(0) : node.path("location");
    return new Place(
        location.path("path").asText(),
        location.path("startLine").asInt(),
        location.path("endLine").asInt());
  }
}
