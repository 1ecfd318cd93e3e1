package dev.eoslint.reports;

import dev.eoslint.analyzer.lint.LintResult;
import dev.eoslint.analyzer.lint.account.CheckedItem;
import dev.eoslint.analyzer.lint.account.CheckedItem.Outcome;
import dev.eoslint.analyzer.lint.account.MainCheckAccount;
import dev.eoslint.analyzer.lint.suppression.Scopes;
import dev.eoslint.analyzer.model.CoverageGap;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.rule.Finding;
import dev.eoslint.analyzer.rule.FixDetails;
import dev.eoslint.analyzer.rule.OpenPlace;
import dev.eoslint.analyzer.rule.SuggestedFix;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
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

  /** Items with the same place and step, with the same cause, or of the same listener. */
  record Group(List<CheckedItem> items, boolean byListener) {
    Site site() {
      return cause().map(FixDetails.Cause::site).orElse(items.get(0).site());
    }

    /** Returns the cause that stands for the items, if they are at several places. */
    private Optional<FixDetails.Cause> cause() {
      return review()
          .map(ListenerReview::heading)
          .or(() -> items.get(0).cause().filter(any -> places().size() > 1));
    }

    Optional<ListenerReview> review() {
      return ListenerReview.of(
          items.stream()
              .filter(any -> byListener)
              .flatMap(item -> ListenerReview.Call.of(item.site(), item.fixDetails()).stream())
              .toList());
    }

    private List<Site> places() {
      return items.stream().map(CheckedItem::site).distinct().toList();
    }

    List<FixDetails.Snippet> snippets() {
      return review()
          .map(review -> review.fixes().stream().map(SuggestedFix::snippet))
          .orElseGet(() -> items.stream().map(item -> item.fixDetails().snippet()))
          .flatMap(Optional::stream)
          .distinct()
          .toList();
    }

    /** Returns the code of the steps, each line with a line feed in front. */
    String code() {
      return snippets().stream()
          .flatMap(snippet -> FixCode.indented(snippet).stream())
          .map("\n"::concat)
          .collect(Collectors.joining());
    }

    String label() {
      return MainCheckCounts.words(items.get(0).outcome());
    }

    String checks() {
      return items.stream()
          .map(item -> item.check().word())
          .distinct()
          .collect(Collectors.joining(", "));
    }

    /** Returns the cause with its places, or else the reasons, and then the steps. */
    String text() {
      Optional<ListenerReview> review = review();
      if (review.isPresent()) {
        return Printable.oneLine(
            "%s %s Fix: %s"
                .formatted(
                    review.get().heading().message(),
                    Stream.concat(
                            review.get().lines().stream(), review.get().otherListeners().stream())
                        .collect(Collectors.joining(" ")),
                    review.get().fixes().stream()
                        .map(SuggestedFix::text)
                        .collect(Collectors.joining(" "))));
      }
      String reasons =
          cause()
              .map(shared -> shared.message() + " " + affected())
              .orElseGet(() -> distinct(CheckedItem::reason));
      String step = distinct(CheckedItem::step);
      return Printable.oneLine(step.isEmpty() ? reasons : reasons + " Fix: " + step);
    }

    private String affected() {
      ShortPlaces names = new ShortPlaces(site(), places());
      return "This affects %s%s."
          .formatted(
              FindingGroup.listed(places()).stream()
                  .map(names::of)
                  .distinct()
                  .collect(Collectors.joining(", ")),
              FindingGroup.countOfUnlisted(places()).map(" "::concat).orElse(""));
    }

    private String distinct(Function<CheckedItem, String> text) {
      return items.stream().map(text).distinct().collect(Collectors.joining(" "));
    }
  }

  /** Groups the items by their listener or cause. */
  NamedItems(LintResult result) {
    this(result, /* merged= */ true);
  }

  private NamedItems(LintResult result, boolean merged) {
    MainCheckAccount account = result.coverage().mainChecks();
    List<CheckedItem> aside =
        account.items().stream()
            .filter(item -> item.setAside() && item.outcome() != Outcome.NOT_CHECKED)
            .toList();
    // Where there is a finding, it has said it all.
    Set<Site> reported =
        result.unfolded().stream()
            .filter(finding -> finding.rule().equals(MainCheckAccount.RULE))
            .map(Finding::site)
            .collect(Collectors.toSet());
    groups =
        Stream.concat(
                grouped(
                    account.unchecked().stream()
                        .filter(item -> !reported.contains(item.site()))
                        .toList(),
                    merged),
                grouped(aside, merged))
            .toList();
    named = placesOf(Stream.concat(account.unchecked().stream(), aside.stream()));
    accepted =
        placesOf(account.items().stream().filter(item -> item.outcome() == Outcome.ACCEPTED));
  }

  private NamedItems(List<Group> groups, NamedItems all) {
    this.groups = groups;
    this.named = all.named;
    this.accepted = all.accepted;
  }

  /** Returns these items without the groups that have one of {@code gaps} at each place. */
  NamedItems without(List<CoverageGap> gaps) {
    Set<Site> told = gaps.stream().map(gap -> Scopes.start(gap.site())).collect(Collectors.toSet());
    return new NamedItems(
        groups.stream()
            .filter(group -> !told.containsAll(placesOf(group.items().stream())))
            .toList(),
        this);
  }

  /** Returns the items with a group for each place. */
  static NamedItems byPlace(LintResult result) {
    return new NamedItems(result, /* merged= */ false);
  }

  private static Object placeAndStep(CheckedItem item) {
    return List.of(item.site(), item.step());
  }

  private static Object listenerOrCause(CheckedItem item) {
    return item.fixDetails()
        .place()
        .<Object>map(OpenPlace::listener)
        .or(item::cause)
        .orElseGet(() -> placeAndStep(item));
  }

  private static Stream<Group> grouped(List<CheckedItem> items, boolean merged) {
    return items.stream()
        .collect(
            Collectors.groupingBy(
                item -> merged ? listenerOrCause(item) : placeAndStep(item),
                LinkedHashMap::new,
                Collectors.toList()))
        .values()
        .stream()
        .map(same -> new Group(same, merged));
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
          "Not shown: %s more. The JSON report lists all under mainChecks."
              .formatted(groups.size() - SHOWN));
    }
    return lines;
  }

  /** Returns whether one of the {@link #lines} is about this place alone. */
  boolean haveLineAt(Site site) {
    return groups.stream()
        .limit(SHOWN)
        .anyMatch(group -> placesOf(group.items().stream()).equals(Set.of(Scopes.start(site))));
  }

  /** Returns whether an item stands for a gap. Accepting the item does not bring its gap back. */
  boolean standFor(CoverageGap gap) {
    Site place = Scopes.start(gap.site());
    return named.contains(place) || (gap.headline() && accepted.contains(place));
  }
}
