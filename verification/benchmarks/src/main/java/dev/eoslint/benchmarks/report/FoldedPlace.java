package dev.eoslint.benchmarks.report;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A finding that is folded into another one. The report marks it only by its wording. */
public record FoldedPlace(String rule, Place place) {

  static final String SAME_RULE = "it also applies here";
  static final String OTHER_RULE = "has the same cause";
  static final String NAMES_RULES = "This is also the cause of ";

  private static final Pattern RULES = Pattern.compile(NAMES_RULES + "([a-z0-9 -]+)\\.");

  static List<FoldedPlace> allOf(JsonNode finding) {
    List<FoldedPlace> folded = new ArrayList<>();
    for (Place place : labelled(finding, SAME_RULE)) {
      folded.add(new FoldedPlace(finding.path("rule").asText(), place));
    }
    Matcher named = RULES.matcher(finding.path("why").asText());
    if (named.find()) {
      String[] rules = named.group(1).split(" and ");
      List<Place> places = labelled(finding, OTHER_RULE);
      // Rules and places come in the same order, but the finding's own place is not listed again.
      for (int i = 0; i < Math.max(rules.length, places.size()); i++) {
        folded.add(
            new FoldedPlace(
                rules[Math.min(i, rules.length - 1)],
                i < places.size() ? places.get(i) : Json.place(finding)));
      }
    }
    return List.copyOf(folded);
  }

  private static List<Place> labelled(JsonNode finding, String label) {
    return Json.list(finding.path("related"), node -> node).stream()
        .filter(node -> node.path("label").asText().equals(label))
        .map(Json::place)
        .toList();
  }
}
