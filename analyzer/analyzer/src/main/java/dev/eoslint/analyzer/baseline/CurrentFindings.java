package dev.eoslint.analyzer.baseline;

import dev.eoslint.analyzer.rule.Finding;
import dev.eoslint.analyzer.source.SourceTree;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/**
 * The findings of a run, as they are compared with earlier ones.
 *
 * @param open the key of each open finding. Of equal ones, the first is matched first
 * @param suppressed the keys of the suppressed findings
 */
public record CurrentFindings(
    Map<Finding, FindingKey> open, List<FindingKey> suppressed, SourceTree sources) {

  /** Returns the same findings, with some moved to the front. */
  public CurrentFindings preferring(Predicate<Finding> first) {
    Map<Finding, FindingKey> ordered = new LinkedHashMap<>(open);
    ordered.keySet().removeIf(first.negate());
    ordered.putAll(open);
    return new CurrentFindings(Collections.unmodifiableMap(ordered), suppressed, sources);
  }

  /** Returns whether the code of an earlier finding is still there, but suppressed or fixed. */
  boolean haveSettled(FindingKey earlier) {
    return suppressed.stream().anyMatch(key -> key.withExtent(earlier.extent()).equals(earlier))
        || MendedCalls.include(
            earlier,
            open.keySet().stream()
                .filter(each -> each.rule().equals(earlier.rule()))
                .map(Finding::site)
                .toList(),
            sources);
  }
}
