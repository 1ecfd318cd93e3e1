package dev.eoslint.analyzer.check;

import dev.eoslint.analyzer.baseline.CurrentFindings;
import dev.eoslint.analyzer.baseline.FindingKey;
import dev.eoslint.analyzer.baseline.Matching;
import dev.eoslint.analyzer.lint.LintResult;
import dev.eoslint.analyzer.lint.account.CheckedItem;
import dev.eoslint.analyzer.lint.account.MainCheckAccount;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.rule.Confidence;
import dev.eoslint.analyzer.rule.Finding;
import dev.eoslint.analyzer.rule.Severity;
import java.util.List;
import java.util.Map;

/** Lets the baseline accept undecided items in a run that makes no findings of them. */
final class BaselinedItems {
  private BaselinedItems() {}

  static LintResult acceptIn(LintResult result, Map<Integer, FindingKey> entries) {
    if (result.rules().stream().anyMatch(rule -> rule.name().equals(MainCheckAccount.RULE))
        || entries.values().stream()
            .noneMatch(entry -> entry.rule().equals(MainCheckAccount.RULE))) {
      return result;
    }
    MainCheckAccount account = result.coverage().mainChecks();
    List<Finding> findings =
        account.unchecked().stream()
            .map(CheckedItem::site)
            .distinct()
            .map(BaselinedItems::findingAt)
            .toList();
    Matching<Integer> matching =
        new Matching<>(
            entries,
            new CurrentFindings(RunKeys.keysOf(findings, result), List.of(), result.sources()));
    List<Finding> baselined =
        findings.stream().filter(each -> matching.counterpartOf(each).isPresent()).toList();
    return result.withMainChecks(account.withKnown(baselined, List.of()));
  }

  /** The key of a finding does not depend on its texts. */
  private static Finding findingAt(Site site) {
    return new Finding(
        MainCheckAccount.RULE, Severity.ERROR, Confidence.HIGH, "", site, List.of(), List.of());
  }
}
