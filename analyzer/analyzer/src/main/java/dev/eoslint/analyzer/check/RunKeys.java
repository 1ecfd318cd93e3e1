package dev.eoslint.analyzer.check;

import dev.eoslint.analyzer.baseline.Calls;
import dev.eoslint.analyzer.baseline.CurrentFindings;
import dev.eoslint.analyzer.baseline.Extent;
import dev.eoslint.analyzer.baseline.FindingKey;
import dev.eoslint.analyzer.baseline.FindingKeys;
import dev.eoslint.analyzer.lint.LintResult;
import dev.eoslint.analyzer.lint.Mistakes;
import dev.eoslint.analyzer.lint.SuppressedFinding;
import dev.eoslint.analyzer.lint.account.CallUses;
import dev.eoslint.analyzer.lint.account.CheckedItem;
import dev.eoslint.analyzer.lint.account.MainCheck;
import dev.eoslint.analyzer.lint.account.MainCheckAccount;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.rule.Finding;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Computes the keys of the findings of a run. */
final class RunKeys {
  private RunKeys() {}

  static CurrentFindings of(LintResult result) {
    List<Finding> suppressed =
        result.suppressed().stream().map(SuppressedFinding::finding).toList();
    return new CurrentFindings(
        keysOf(result.unfolded(), result),
        List.copyOf(keysOf(suppressed, result).values()),
        result.sources());
  }

  static Map<Finding, FindingKey> keysOf(List<Finding> findings, LintResult result) {
    Mistakes mistakes = result.mistakes();
    Map<Site, List<String>> undecided =
        result.coverage().mainChecks().unchecked().stream()
            .collect(
                Collectors.groupingBy(
                    CheckedItem::site,
                    Collectors.mapping(item -> item.check().word(), Collectors.toList())));
    return FindingKeys.of(
        findings,
        result.sources(),
        each ->
            new Extent(
                    mistakes.defaultSeverityOf(each),
                    mistakes.strictSeverityOf(each),
                    mistakes.kindOf(each),
                    mistakes.safeCallsBeside(each),
                    List.of())
                .withCalls(callsOf(each, mistakes.calls(), undecided)),
        each ->
            each.rule().equals(MainCheckAccount.RULE)
                ? undecided.getOrDefault(each.site(), List.of())
                : List.of());
  }

  /**
   * Returns no targets for a place that was not checked, since its marks must stay the same. One
   * with an undecided setting has no marks either: they would not show a change of its value.
   */
  private static Calls callsOf(Finding finding, CallUses calls, Map<Site, List<String>> undecided) {
    Site site = finding.site();
    if (!finding.rule().equals(MainCheckAccount.RULE)) {
      return new Calls(calls.marksOf(site), calls.targetsOf(site));
    }
    return undecided.getOrDefault(site, List.of()).stream()
            .allMatch(MainCheck.EFFECTS.word()::equals)
        ? new Calls(calls.marksOf(site), List.of())
        : Calls.NONE;
  }
}
