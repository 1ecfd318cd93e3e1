package dev.eoslint.differential.environments;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.Set;

/** The values that two pods of an environment really have for a setting. */
record Truth(String environment, Setting setting, String first, String second) {

  enum Grade {
    DECIDED,
    UNDECIDED,
    WRONG
  }

  /** The candidates that the JSON of {@code why} has for this setting. */
  List<JsonNode> rows(JsonNode why) {
    return why.path("pipelines")
        .valueStream()
        .flatMap(pipeline -> pipeline.path("settings").valueStream())
        .filter(row -> row.path("environment").asText().contains(environment))
        .filter(row -> row.path("key").asText().equals(setting.key))
        .toList();
  }

  Grade grade(List<JsonNode> rows) {
    if (rows.isEmpty()
        || rows.stream().anyMatch(row -> row.path("certainty").asText().equals("unknown"))) {
      return Grade.UNDECIDED;
    }
    if (rows.stream().noneMatch(this::allows)) {
      return Grade.WRONG;
    }
    return rows.stream().allMatch(row -> allows(row) && decides(row))
        ? Grade.DECIDED
        : Grade.UNDECIDED;
  }

  /** Whether all that the row claims is true. A text must be that of both pods. */
  private boolean allows(JsonNode row) {
    boolean same = first.equals(second);
    return (!row.has("value") || (same && row.get("value").asText().equals(first)))
        && !row.path("instances").asText().equals(same ? "different" : "same");
  }

  /** The rules need no text of an id, only whether pods share it. */
  private boolean decides(JsonNode row) {
    return setting == Setting.ID
        ? Set.of("same", "different").contains(row.path("instances").asText())
        : row.has("value");
  }

  String text() {
    return environment
        + " "
        + setting.key
        + " is "
        + (first.equals(second) ? first : first + " or " + second);
  }
}
