package dev.eoslint.benchmarks.company;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.eoslint.benchmarks.report.Place;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/**
 * A row of a main check that has failed or was not checked, or the warning or error behind it.
 *
 * @param check the name of the main check
 * @param outcome the outcome of the row, or the severity of the finding
 * @param related the places that a finding shows besides its own
 */
record Objection(String check, String outcome, Place place, String text, List<Place> related) {

  private static final List<String> WEAKEST_FIRST =
      List.of("not-checked", "failed", "warning", "error");

  /** Reads the objections of a JSON report. */
  static List<Objection> allIn(String report) throws IOException {
    JsonNode root = new ObjectMapper().readTree(report);
    List<Objection> all = new ArrayList<>();
    for (JsonNode row : root.path("mainChecks")) {
      String check = row.path("check").asText();
      all.add(of(row, check, "outcome", "reason"));
      root.path("findings")
          .valueStream()
          .filter(finding -> finding.path("message").equals(row.path("reason")))
          .forEach(finding -> all.add(of(finding, check, "severity", "message")));
    }
    return all.stream().filter(each -> WEAKEST_FIRST.contains(each.outcome)).distinct().toList();
  }

  private static Objection of(JsonNode node, String check, String outcome, String text) {
    return new Objection(
        check,
        node.path(outcome).asText(),
        placeOf(node),
        node.path(text).asText(),
        node.path("related").valueStream().map(Objection::placeOf).toList());
  }

  private static Place placeOf(JsonNode node) {
    JsonNode location = node.path("location");
    return new Place(
        location.path("path").asText(),
        location.path("startLine").asInt(),
        location.path("endLine").asInt());
  }

  boolean isIn(String folder) {
    return place.file().startsWith(folder + "/");
  }

  /**
   * Returns whether one of {@code others} says at least as much. It may stand at another place if
   * it shows this one, as a folded finding does, or if it has the same words and is in {@code
   * service}, to which a row moves when its own place is not reported.
   */
  boolean isKeptBy(List<Objection> others, String service) {
    return others.stream()
        .filter(other -> other.check.equals(check))
        .filter(other -> WEAKEST_FIRST.indexOf(other.outcome) >= WEAKEST_FIRST.indexOf(outcome))
        .anyMatch(other ->
            other.place.overlaps(place)
                || other.related.stream().anyMatch(place::overlaps)
                || (other.text.equals(text) && other.isIn(service) != isIn(service)));
  }

  /** Returns whether another service can cause it, by writing its topic or by using its id. */
  boolean mayComeFromOthers() {
    return check.equals("isolation-level")
        || (check.equals("transactional-id") && outcome.equals("error"));
  }
}
