package dev.eoslint.analyzer.lint.account;

import dev.eoslint.analyzer.lint.account.CheckedItem.Outcome;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.rule.Finding;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The items of the four main checks, as a result carries them.
 *
 * @param surveyed whether they were listed, so that having none means that no transaction was seen
 * @param items by place and check. One that has failed keeps only its findings that are still open
 */
public record MainCheckAccount(boolean surveyed, List<CheckedItem> items) {
  /** The rule that reports the items which were not checked. */
  public static final String RULE = "not-checked";

  /** Says nothing, not even that there are no transactions. */
  public static final MainCheckAccount NONE = new MainCheckAccount(false, List.of());

  private record Place(String rule, Site site) {
    Place(Finding finding) {
      this(finding.rule(), finding.site());
    }
  }

  /** Copies the items. */
  public MainCheckAccount {
    items = List.copyOf(items);
  }

  /** Returns the items that were not checked. */
  public List<CheckedItem> unchecked() {
    return items.stream().filter(item -> item.outcome() == Outcome.NOT_CHECKED).toList();
  }

  /** Returns this account with each item changed. */
  public MainCheckAccount map(UnaryOperator<CheckedItem> change) {
    return new MainCheckAccount(surveyed, items.stream().map(change).toList());
  }

  /** Returns this account with other texts, also in its findings. */
  public MainCheckAccount mapTexts(UnaryOperator<String> text, UnaryOperator<Finding> finding) {
    return map(
        item -> item.mapTexts(text).withFindings(item.findings().stream().map(finding).toList()));
  }

  /**
   * Keeps an item with findings if one of them is selected, and any other if its site is.
   *
   * @param unchecked whether a place elsewhere that was not checked concerns the selection
   */
  public MainCheckAccount restrictedTo(
      Predicate<Finding> selected, Predicate<Site> sites, Predicate<Site> unchecked) {
    List<CheckedItem> kept = new ArrayList<>();
    for (CheckedItem item : items) {
      List<Finding> own = item.findings().stream().filter(selected).toList();
      boolean goesBySite = item.findings().isEmpty() || item.outcome() == Outcome.NOT_CHECKED;
      boolean undecided =
          item.outcome() == Outcome.NOT_CHECKED || item.outcome() == Outcome.ACCEPTED;
      if (goesBySite
          ? sites.test(item.site()) || (undecided && unchecked.test(item.site()))
          : !own.isEmpty()) {
        kept.add(item.withFindings(own));
      }
    }
    return new MainCheckAccount(surveyed, kept);
  }

  /** Accepts the items whose remaining findings the baseline or the merge base has. */
  public MainCheckAccount withKnown(List<Finding> baselined, List<Finding> preexisting) {
    Map<Finding, String> reasons = new HashMap<>();
    preexisting.forEach(each -> reasons.put(each, "It is from before this change."));
    baselined.forEach(each -> reasons.put(each, "It is in the baseline."));
    return closing(reasons);
  }

  /** Accepts the items that have no finding left but these, each given with a sentence on why. */
  public MainCheckAccount closing(Map<Finding, String> findings) {
    Map<Place, String> reasons = new HashMap<>();
    findings.forEach(
        (finding, why) -> finding.unfolded().forEach(part -> reasons.put(new Place(part), why)));
    return map(item ->
        switch (item.outcome()) {
          case FAILED -> withoutClosed(item, reasons);
          case NOT_CHECKED ->
              Optional.ofNullable(reasons.get(new Place(RULE, item.site())))
                  .map(item::accepted)
                  .orElse(item);
          case ACCEPTED, PASSED, NOT_APPLICABLE -> item;
        });
  }

  private static CheckedItem withoutClosed(CheckedItem item, Map<Place, String> reasons) {
    List<Finding> open =
        item.findings().stream().filter(each -> !reasons.containsKey(new Place(each))).toList();
    if (!open.isEmpty() || item.findings().isEmpty()) {
      return item.withFindings(open);
    }
    return item.accepted(
        item.findings().stream()
            .map(Place::new)
            .flatMap(place -> Stream.ofNullable(reasons.get(place)))
            .distinct()
            .collect(Collectors.joining(" ")));
  }
}
