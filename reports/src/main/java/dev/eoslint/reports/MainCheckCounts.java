package dev.eoslint.reports;

import dev.eoslint.analyzer.lint.LintResult;
import dev.eoslint.analyzer.lint.account.CheckedItem;
import dev.eoslint.analyzer.lint.account.CheckedItem.Outcome;
import dev.eoslint.analyzer.lint.account.MainCheck;
import dev.eoslint.analyzer.lint.account.MainCheckAccount;
import dev.eoslint.analyzer.model.CoverageGap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The line that says how the items of each main check have ended. */
final class MainCheckCounts {
  private MainCheckCounts() {}

  /** Returns the line; empty without Kafka, which the summary says. */
  static Optional<String> of(LintResult result) {
    MainCheckAccount account = result.coverage().mainChecks();
    if (account.items().isEmpty()) {
      return account.surveyed() && result.summary().usesKafka()
          ? Optional.of(
              result.coverage().gaps().stream()
                      .anyMatch(gap -> gap.kind() == CoverageGap.Kind.UNKNOWN_SETTING)
                  ? "Main checks: none, but settings that were not read may turn Kafka transactions on."
                  : "Main checks: found no Kafka transactions to check in these files.")
          : Optional.empty();
    }
    return Optional.of(
        Stream.of(MainCheck.values())
            .map(check -> check.word() + " " + counts(check, account.items()))
            .collect(Collectors.joining("; ", "Main checks: ", ".")));
  }

  private static String counts(MainCheck check, List<CheckedItem> items) {
    Map<Outcome, Long> counts =
        items.stream()
            .filter(item -> item.check() == check)
            .collect(
                Collectors.groupingBy(CheckedItem::outcome, TreeMap::new, Collectors.counting()));
    return counts.isEmpty()
        ? "none"
        : counts.entrySet().stream()
            .map(each -> each.getValue() + " " + words(each.getKey()))
            .collect(Collectors.joining(", "));
  }

  static String words(Outcome outcome) {
    return outcome.word().replace('-', ' ');
  }
}
