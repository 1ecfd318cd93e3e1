package dev.eoslint.analyzer.lint;

import dev.eoslint.analyzer.lint.account.CheckedItem;
import dev.eoslint.analyzer.lint.account.MainCheckAccount;
import dev.eoslint.analyzer.lint.suppression.SuppressionInsertion;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.rule.Confidence;
import dev.eoslint.analyzer.rule.Problem;
import dev.eoslint.analyzer.rule.RuleInfo;
import dev.eoslint.analyzer.rule.Severity;
import dev.eoslint.analyzer.source.SourceTree;
import java.util.List;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Reports the places that a main check could not decide. It runs only with failOnUnchecked. */
@RuleInfo(
    name = MainCheckAccount.RULE,
    title = "Main check is undecided, and failOnUnchecked is set",
    since = "0.1.0",
    severity = Severity.ERROR,
    confidence = Confidence.HIGH,
    tags = {"coverage"})
final class NotChecked {
  private NotChecked() {}

  /** Returns one problem for each place of the items. */
  static List<Problem> in(List<CheckedItem> unchecked, SourceTree sources) {
    return unchecked.stream()
        .collect(Collectors.groupingBy(CheckedItem::site, TreeMap::new, Collectors.toList()))
        .values()
        .stream()
        .map(here -> problem(here, sources))
        .toList();
  }

  private static Problem problem(List<CheckedItem> here, SourceTree sources) {
    Site site = here.get(0).site();
    return Problem.at(
            site,
            "This was not checked for %s."
                .formatted(joined(here, item -> item.check().word(), " and ")))
        .withWhy(joined(here, CheckedItem::reason, " "))
        .withFix(joined(here, CheckedItem::step, " ") + " " + acceptance(site, sources));
  }

  private static String joined(
      List<CheckedItem> items, Function<CheckedItem, String> text, String separator) {
    return items.stream().map(text).distinct().collect(Collectors.joining(separator));
  }

  /** A JSON file, a jar or a Scala file takes no suppression. */
  private static String acceptance(Site site, SourceTree sources) {
    return sources
        .file(site.file())
        .map(sources::text)
        .flatMap(
            text ->
                site.equals(Site.startOf(site.file()))
                    ? SuppressionInsertion.atTop(MainCheckAccount.RULE, text)
                    : SuppressionInsertion.of(MainCheckAccount.RULE, site.startLine(), text))
        .map(
            comment ->
                "Or review it, and add '%s' above %s."
                    .formatted(
                        (comment.beforeReason() + "<reason>" + comment.afterReason()).strip(),
                        comment.line() == site.startLine()
                            ? "this line"
                            : "line " + comment.line()))
        .orElse("Or review it, and add it to the baseline.");
  }
}
