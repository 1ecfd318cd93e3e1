package dev.eoslint.analyzer.lint;

import dev.eoslint.analyzer.lint.account.CheckedItem;
import dev.eoslint.analyzer.lint.account.CheckedItem.Outcome;
import dev.eoslint.analyzer.lint.account.ListenerPlaces;
import dev.eoslint.analyzer.lint.account.ListenerPlaces.Use;
import dev.eoslint.analyzer.lint.account.MainCheck;
import dev.eoslint.analyzer.lint.account.MainCheckAccount;
import dev.eoslint.analyzer.lint.account.SharedCause;
import dev.eoslint.analyzer.lint.suppression.RuleName;
import dev.eoslint.analyzer.lint.suppression.Scopes;
import dev.eoslint.analyzer.lint.suppression.Suppression;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.model.UnreadInput;
import dev.eoslint.analyzer.rule.Finding;
import dev.eoslint.analyzer.rule.FixDetails;
import dev.eoslint.analyzer.source.SourceTree;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Applies the suppressions of a run to the items of the main checks. */
final class ItemSuppressions {
  private final MainCheckAccount account;
  private final List<SharedCause> causes;
  private final Suppressions suppressions;
  private final List<String> rules;
  private final Map<CheckedItem, String> reasons = new LinkedHashMap<>();

  /** The open items that belong to the review of a listener, each with its part in that. */
  private final Map<CheckedItem, CheckedItem> reviewed;

  /** Finds the suppressions of the items that were not checked, and marks them as used. */
  ItemSuppressions(
      MainCheckAccount account,
      List<SharedCause> causes,
      ListenerPlaces listeners,
      Suppressions suppressions,
      RuleCatalogue catalogue,
      Gate gate) {
    this.causes = causes;
    this.account = account;
    this.suppressions = suppressions;
    this.rules = catalogue.names();
    Map<String, List<Suppression>> byFile =
        ordinary().collect(Collectors.groupingBy(each -> each.site().file()));
    for (CheckedItem item : account.items()) {
      for (Suppression suppression : byFile.getOrDefault(item.site().file(), List.of())) {
        if (reaches(suppression, item.site())) {
          apply(suppression, item);
        }
      }
    }
    for (SharedCause cause : causes) {
      ordinary()
          .filter(suppression -> isAbout(cause, suppression))
          .forEach(suppression -> applyToAll(suppression, cause));
    }
    List<CheckedItem> left =
        account.unchecked().stream().filter(item -> !reasons.containsKey(item)).toList();
    ReviewComments reviews =
        new ReviewComments(
            left.stream().map(CheckedItem::site).distinct().sorted().toList(),
            listeners,
            suppressions);
    Map<CheckedItem, List<Use>> open = new HashMap<>();
    for (CheckedItem item : left) {
      reviews.reasonFor(item.site()).ifPresent(reason -> reasons.put(item, reason));
      if (!reasons.containsKey(item) && !gate.spares(item)) {
        open.put(item, reviews.openUsesOf(item.site()));
      }
    }
    this.reviewed = listeners.underListeners(open, causes);
  }

  /** Returns those that list no places. One that does accepts nothing else in its scope. */
  private Stream<Suppression> ordinary() {
    return suppressions.all().stream().filter(each -> each.places().isEmpty());
  }

  /**
   * Returns whether a suppression is meant for all places of a cause. One that also covers a place
   * has to say so, because its author may have reviewed only that place.
   */
  private boolean isAbout(SharedCause cause, Suppression suppression) {
    if (cause.uses().stream().noneMatch(use -> reaches(suppression, use.origin()))) {
      return false;
    }
    Optional<String> forAll = suppression.reasonForAllUses();
    if (forAll.isPresent()) {
      return !forAll.get().isBlank();
    }
    return suppression.form() == Suppression.Form.COMMENT
        && Stream.concat(
                cause.uses().stream().map(UnreadInput::place),
                account.items().stream().map(CheckedItem::site))
            .noneMatch(place -> reaches(suppression, place));
  }

  private void applyToAll(Suppression suppression, SharedCause cause) {
    List<RuleName> names =
        suppression.rules().stream().filter(name -> name.accepts(MainCheckAccount.RULE)).toList();
    // It is used even without items, which a run on some files may lack.
    names.forEach(suppressions::markUsed);
    if (!names.isEmpty()) {
      Optional<FixDetails.Cause> heading = Optional.of(cause.heading());
      account.unchecked().stream()
          .filter(item -> item.cause().equals(heading))
          .forEach(item -> apply(suppression, item));
    }
  }

  /** An item on a whole file stays at its start when a comment is put there. */
  private static boolean reaches(Suppression suppression, Site site) {
    return suppression.scope().contains(Scopes.start(site))
        || (suppression.isAtTop() && site.equals(Site.startOf(suppression.site().file())));
  }

  private void apply(Suppression suppression, CheckedItem item) {
    for (RuleName name : suppression.rules()) {
      boolean ofAnyCheck = name.accepts(MainCheckAccount.RULE);
      if (item.outcome() == Outcome.NOT_CHECKED && (ofAnyCheck || isOf(item.check(), name))) {
        suppressions.markUsed(name);
        if (!SuppressionWithoutReason.lacksReason(suppression)) {
          reasons.putIfAbsent(item, suppression.reason());
        }
      } else if (item.outcome() == Outcome.ACCEPTED && ofAnyCheck) {
        // The rules of its check may be off for this run alone.
        suppressions.markUsed(name);
      }
    }
  }

  private boolean isOf(MainCheck check, RuleName name) {
    return rules.stream()
        .filter(name::accepts)
        .flatMap(rule -> MainCheck.of(rule).stream())
        .anyMatch(check::equals);
  }

  /** Adds a finding for each place that was not checked. It is suppressed if all its items are. */
  void reportUnchecked(RuleRunner runner, SourceTree sources) {
    List<CheckedItem> open =
        account.unchecked().stream()
            .filter(item -> !reasons.containsKey(item))
            .map(item -> reviewed.getOrDefault(item, item))
            .toList();
    Map<Site, String> silenced = new HashMap<>();
    reasons.forEach((item, reason) -> silenced.putIfAbsent(item.site(), reason));
    open.forEach(item -> silenced.remove(item.site()));
    List<CheckedItem> items =
        Stream.concat(
                open.stream(),
                reasons.keySet().stream().filter(item -> silenced.containsKey(item.site())))
            .toList();
    for (Finding finding :
        runner.judgeUnweighed(NotChecked.class, () -> NotChecked.in(items, causes, sources))) {
      suppressions.add(finding, Optional.ofNullable(silenced.get(finding.site())));
    }
  }

  /** Returns the selected items, with those accepted that are suppressed or whose findings are. */
  MainCheckAccount accountOf(
      Predicate<Finding> selected, Predicate<Site> sites, Predicate<Site> unchecked) {
    Map<Finding, String> closed = new HashMap<>();
    suppressions.suppressed().forEach(each -> closed.put(each.finding(), sentence(each.reason())));
    return account
        .map(item ->
            reasons.containsKey(item)
                ? item.accepted(sentence(reasons.get(item)))
                : reviewed.getOrDefault(item, item))
        .restrictedTo(selected, sites, unchecked)
        .closing(closed);
  }

  private static String sentence(String reason) {
    return reason.isEmpty()
        ? "It is suppressed."
        : "It is suppressed: " + reason + (reason.endsWith(".") ? "" : ".");
  }
}
