package dev.eoslint.analyzer.check;

import dev.eoslint.analyzer.baseline.CurrentFindings;
import dev.eoslint.analyzer.baseline.FindingKey;
import dev.eoslint.analyzer.baseline.Matching;
import dev.eoslint.analyzer.lint.Mistakes;
import dev.eoslint.analyzer.rule.Finding;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Finds the further places that an entry without an extent stands for. The releases that wrote such
 * entries recorded only the first of the places with one cause.
 */
final class MergedPlaces {
  private MergedPlaces() {}

  /** Returns the line of the entry for each such place. */
  static Map<Finding, Integer> of(
      Map<Integer, FindingKey> entries,
      CurrentFindings findings,
      Matching<Integer> matching,
      Mistakes mistakes) {
    Predicate<Finding> hasOldEntry =
        finding ->
            matching
                .counterpartOf(finding)
                .map(entries::get)
                .filter(entry -> entry.extent().isEmpty())
                .isPresent();
    Map<List<Object>, List<Finding>> recorded =
        findings.open().keySet().stream()
            .filter(hasOldEntry)
            .collect(
                Collectors.groupingBy(mistakes::causesOf, LinkedHashMap::new, Collectors.toList()));
    // Two entries for one cause show that their release has recorded each of its places.
    List<Finding> firsts =
        recorded.values().stream()
            .filter(same -> same.size() == 1)
            .map(same -> same.get(0))
            .toList();
    Map<Finding, Integer> lines = new LinkedHashMap<>();
    for (Finding finding : findings.open().keySet()) {
      if (matching.counterpartOf(finding).isEmpty()) {
        firsts.stream()
            .filter(first -> mistakes.repeats(finding, first))
            .findFirst()
            .flatMap(matching::counterpartOf)
            .ifPresent(line -> lines.put(finding, line));
      }
    }
    return lines;
  }
}
