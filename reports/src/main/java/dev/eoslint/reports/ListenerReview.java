package dev.eoslint.reports;

import static java.util.stream.Collectors.counting;
import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.mapping;
import static java.util.stream.Collectors.toList;
import static java.util.stream.Collectors.toSet;

import dev.eoslint.analyzer.lint.AcceptingComment;
import dev.eoslint.analyzer.lint.LintResult;
import dev.eoslint.analyzer.lint.account.MainCheck;
import dev.eoslint.analyzer.lint.account.MainCheckAccount;
import dev.eoslint.analyzer.model.Counterexample;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.rule.Confidence;
import dev.eoslint.analyzer.rule.Finding;
import dev.eoslint.analyzer.rule.FixDetails;
import dev.eoslint.analyzer.rule.OpenPlace;
import dev.eoslint.analyzer.rule.OpenPlace.Work;
import dev.eoslint.analyzer.rule.Severity;
import dev.eoslint.analyzer.rule.SuggestedFix;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The one question about the calls of a listener that were not checked: is it safe to retry? It is
 * worded from the calls that are left, since the baseline may have accepted others.
 */
public record ListenerReview(List<Call> calls) {

  /** One place of the review. */
  public record Call(Site site, OpenPlace place) {
    /** Returns the call of a finding or item; empty if that is no part of a review. */
    static Optional<Call> of(Site site, FixDetails fixDetails) {
      return fixDetails.place().map(place -> new Call(site, place));
    }
  }

  /** Returns the review of these calls; empty if there are none. */
  static Optional<ListenerReview> of(List<Call> calls) {
    return calls.isEmpty() ? Optional.empty() : Optional.of(new ListenerReview(calls));
  }

  /** Keeps each place once. */
  public ListenerReview {
    Set<Site> seen = new HashSet<>();
    calls = calls.stream().filter(call -> seen.add(call.site())).toList();
  }

  /** Returns the review of each listener that has open places, whether or not they fail the run. */
  public static List<ListenerReview> allIn(LintResult result) {
    return Stream.concat(
            result.unfolded().stream().map(each -> Call.of(each.site(), each.fixDetails())),
            result.coverage().mainChecks().unchecked().stream()
                .map(item -> Call.of(item.site(), item.fixDetails())))
        .flatMap(Optional::stream)
        .sorted(Comparator.comparing(Call::site))
        .collect(groupingBy(call -> call.place().listener(), TreeMap::new, toList()))
        .values()
        .stream()
        .map(ListenerReview::new)
        .toList();
  }

  /**
   * Returns a test for the infos that a review stands for. Beside it, they would give other advice
   * on the same call. One that fails the run keeps its message.
   */
  public static Predicate<Finding> infosIn(LintResult result) {
    Set<Site> places =
        allIn(result).stream()
            .flatMap(review -> review.calls().stream())
            .map(Call::site)
            .collect(toSet());
    return finding ->
        finding.severity() == Severity.INFO
            && !result.summary().gate().fails(finding)
            && places.contains(finding.site())
            && MainCheck.of(finding.rule()).equals(Optional.of(MainCheck.EFFECTS));
  }

  /** Returns its calls as the members of a message, for a review that made no findings. */
  FindingGroup asGroup() {
    return new FindingGroup(
        calls.stream()
            .map(call ->
                new Finding(
                    MainCheckAccount.RULE,
                    Severity.INFO,
                    Confidence.HIGH,
                    "",
                    call.site(),
                    List.of(),
                    List.of(),
                    "",
                    "",
                    Counterexample.NONE,
                    List.of(),
                    Optional.empty(),
                    /* lowered= */ false,
                    List.of(),
                    FixDetails.NONE.at(call.place())))
            .toList());
  }

  /** Returns the listener, and the sentence that counts its places. */
  public FixDetails.Cause heading() {
    OpenPlace first = calls.get(0).place();
    List<String> counts =
        calls.stream()
            .collect(groupingBy(call -> call.place().work(), TreeMap::new, counting()))
            .entrySet()
            .stream()
            .map(each -> Wording.counted(each.getValue(), nounOf(each.getKey())))
            .toList();
    int last = counts.size() - 1;
    return new FixDetails.Cause(
        first.listener(),
        "'%s' may not be safe to retry: %s %s not checked."
            .formatted(
                first.listeners().get(0),
                (last == 0 ? "" : String.join(", ", counts.subList(0, last)) + " and ")
                    + counts.get(last),
                calls.size() == 1 ? "was" : "were"));
  }

  private static String nounOf(Work work) {
    return switch (work) {
      case DATABASE_WRITE -> "database write";
      case OTHER_WRITE -> "non-SQL write";
      case REQUEST -> "request";
      case UNKNOWN -> "call";
    };
  }

  /** Returns every place with its reason. Those with the same reason share a line. */
  List<String> lines() {
    return bySameText(call -> call.place().reason()).toList();
  }

  /** Returns which other listeners get to the places, and so are part of the review. */
  public List<String> otherListeners() {
    List<String> distinct = calls.stream().map(ListenerReview::othersOf).distinct().toList();
    return distinct.size() == 1
        ? distinct.stream().filter(names -> !names.isEmpty()).toList()
        : bySameText(ListenerReview::othersOf).toList();
  }

  private static String othersOf(Call call) {
    List<String> all = call.place().listeners();
    return all.size() == 1
        ? ""
        : "Also run by %s.".formatted(String.join(", ", all.subList(1, all.size())));
  }

  /** Returns a line for each text that is not empty, with the places that have it. */
  private Stream<String> bySameText(Function<Call, String> text) {
    ShortPlaces names = new ShortPlaces(heading().site(), calls.stream().map(Call::site).toList());
    return placesBy(text).entrySet().stream()
        .filter(each -> !each.getKey().isEmpty())
        .map(each -> names.together(each.getValue()) + ": " + each.getKey());
  }

  /** Returns the places by their reasons, in the order of the code. */
  public Map<String, List<Site>> byReason() {
    return placesBy(call -> call.place().reason());
  }

  private Map<String, List<Site>> placesBy(Function<Call, String> text) {
    return calls.stream()
        .collect(groupingBy(text, LinkedHashMap::new, mapping(Call::site, toList())));
  }

  /** Returns how to make the calls safe. */
  private List<SuggestedFix> cures() {
    List<SuggestedFix> fixes = new ArrayList<>();
    calls.stream().flatMap(call -> call.place().fix().stream()).findFirst().ifPresent(fixes::add);
    if (calls.stream().anyMatch(call -> call.place().work() == Work.REQUEST)) {
      fixes.add(
          SuggestedFix.of(
              "Give each request a key from the record, if its receiver drops repeats by one."));
    }
    return fixes;
  }

  /** Returns what a comment at the listener lists in order to accept the places. */
  public List<String> marks() {
    return calls.stream().flatMap(call -> call.place().marks().stream()).toList();
  }

  /** Returns the cures, and then the advice to accept the places in a way that the caller names. */
  public List<SuggestedFix> fixes(String acceptance) {
    List<SuggestedFix> fixes = new ArrayList<>(cures());
    fixes.add(
        SuggestedFix.of(
                "%s that a retry does no harm at these places, and accept them with %s."
                    .formatted(fixes.isEmpty() ? "Check" : "Or check", acceptance))
            .showing(Optional.of(AcceptingComment.ofListener(marks()))));
    return fixes;
  }

  List<SuggestedFix> fixes() {
    return fixes("this comment above line " + heading().site().startLine());
  }
}
