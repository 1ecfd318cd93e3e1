package dev.eoslint.reports;

import dev.eoslint.analyzer.lint.LintResult;
import dev.eoslint.analyzer.lint.account.CheckedItem;
import dev.eoslint.analyzer.lint.account.CheckedItem.Outcome;
import dev.eoslint.analyzer.lint.account.MainCheckAccount;
import dev.eoslint.analyzer.lint.suppression.Scopes;
import dev.eoslint.analyzer.model.CoverageGap;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.rule.Finding;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The items of the main checks that a summary names: those not checked, then those set aside. */
final class NamedItems {
  private static final int SHOWN = 50;

  private final List<Group> groups;
  private final Set<Site> named;
  private final Set<Site> accepted;

  /** Items with the same place and step. */
  record Group(List<CheckedItem> items) {
    Site site() {
      return items.get(0).site();
    }

    String label() {
      return items.get(0).outcome() == Outcome.NOT_CHECKED ? "not checked" : "set aside";
    }

    String checks() {
      return items.stream()
          .map(item -> item.check().word())
          .distinct()
          .collect(Collectors.joining(", "));
    }

    /** Returns the reasons and the step. */
    String text() {
      String reasons =
          items.stream().map(CheckedItem::reason).distinct().collect(Collectors.joining(" "));
      String step = items.get(0).step();
      return Printable.oneLine(step.isEmpty() ? reasons : reasons + " Fix: " + step);
    }
  }

  NamedItems(LintResult result) {
    MainCheckAccount account = result.coverage().mainChecks();
    List<CheckedItem> aside =
        account.items().stream()
            .filter(item -> item.setAside() && item.outcome() != Outcome.NOT_CHECKED)
            .toList();
    // With failOnUnchecked, a finding has said it all.
    Set<Site> reported =
        result.unfolded().stream()
            .filter(finding -> finding.rule().equals(MainCheckAccount.RULE))
            .map(Finding::site)
            .collect(Collectors.toSet());
    groups =
        Stream.concat(
                grouped(account.unchecked()).filter(group -> !reported.contains(group.site())),
                grouped(aside))
            .toList();
    named = placesOf(Stream.concat(account.unchecked().stream(), aside.stream()));
    accepted =
        placesOf(account.items().stream().filter(item -> item.outcome() == Outcome.ACCEPTED));
  }

  private static Stream<Group> grouped(List<CheckedItem> items) {
    return items.stream()
        .collect(
            Collectors.groupingBy(
                item -> List.of(item.site(), item.step()), LinkedHashMap::new, Collectors.toList()))
        .values()
        .stream()
        .map(Group::new);
  }

  private static Set<Site> placesOf(Stream<CheckedItem> items) {
    return items.map(item -> Scopes.start(item.site())).collect(Collectors.toSet());
  }

  List<Group> groups() {
    return groups;
  }

  /** Returns a line for each of the first groups, and one that counts any others. */
  List<String> lines(Function<Group, String> line) {
    List<String> lines = new ArrayList<>(groups.stream().limit(SHOWN).map(line).toList());
    if (groups.size() > SHOWN) {
      lines.add(
          "Not shown: %s more not checked or set aside. The JSON report lists all under mainChecks."
              .formatted(groups.size() - SHOWN));
    }
    return lines;
  }

  /** Returns whether an item stands for a gap. Accepting the item does not bring its gap back. */
  boolean standFor(CoverageGap gap) {
    Site place = Scopes.start(gap.site());
    return named.contains(place) || (gap.headline() && accepted.contains(place));
  }
}
