package dev.eoslint.analyzer.fixer;

import dev.eoslint.analyzer.lint.LintResult;
import dev.eoslint.analyzer.lint.account.MainCheckAccount;
import dev.eoslint.analyzer.rule.Finding;
import dev.eoslint.analyzer.rule.Severity;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Compares the analyses before and after some fixes. */
final class Verification {

  private Verification() {}

  /**
   * Returns what speaks against the fixes of {@code fixed}, as a clause. Findings are counted by
   * rule, since edits move their places.
   */
  static Optional<String> objection(LintResult before, List<Finding> fixed, LintResult after) {
    if (after.failures().size() > before.failures().size()) {
      return Optional.of("the result could not be analyzed");
    }
    Map<String, Long> had = countByRule(all(before));
    Map<String, Long> hadFailing = countByRule(failing(before));
    Map<String, Long> hasFailing = countByRule(failing(after));
    Map<String, Long> removed = countByRule(fixed.stream());
    for (Map.Entry<String, Long> has : countByRule(all(after)).entrySet()) {
      long earlier = had.getOrDefault(has.getKey(), 0L);
      // An info is no harm: with acks=all, it begins to matter that nothing waits for a send.
      if (hasFailing.getOrDefault(has.getKey(), 0L) > hadFailing.getOrDefault(has.getKey(), 0L)) {
        return Optional.of("it would lead to a finding of " + has.getKey());
      } else if (removed.containsKey(has.getKey())
          && has.getValue() > earlier - removed.get(has.getKey())) {
        return Optional.of("it would not remove the finding");
      }
    }
    return Optional.empty();
  }

  private static Stream<Finding> failing(LintResult result) {
    return all(result).filter(finding -> finding.strictSeverity() != Severity.INFO);
  }

  /** Returns the findings of mistakes. A mended place that cannot be proven right is no new one. */
  private static Stream<Finding> all(LintResult result) {
    return Stream.concat(result.unfolded().stream(), result.known().all())
        .filter(finding -> !finding.rule().equals(MainCheckAccount.RULE));
  }

  private static Map<String, Long> countByRule(Stream<Finding> findings) {
    return findings.collect(
        Collectors.groupingBy(Finding::rule, TreeMap::new, Collectors.counting()));
  }
}
