package dev.eoslint.reports;

import static java.util.stream.Collectors.counting;
import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.mapping;
import static java.util.stream.Collectors.toList;

import dev.eoslint.analyzer.lint.AcceptingComment;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.rule.FixDetails;
import dev.eoslint.analyzer.rule.OpenPlace;
import dev.eoslint.analyzer.rule.OpenPlace.Work;
import dev.eoslint.analyzer.rule.SuggestedFix;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The one question about the calls of a listener that were not checked: is it safe to retry? It is
 * worded from the calls that are left, since the baseline may have accepted others.
 */
record ListenerReview(List<Call> calls) {

  record Call(Site site, OpenPlace place) {
    /** Returns the call of a finding or item; empty if that is no part of a review. */
    static Optional<Call> of(Site site, FixDetails fixDetails) {
      return fixDetails.place().map(place -> new Call(site, place));
    }
  }

  /** Returns the review of these calls; empty if there are none. */
  static Optional<ListenerReview> of(List<Call> calls) {
    return calls.isEmpty() ? Optional.empty() : Optional.of(new ListenerReview(calls));
  }

  FixDetails.Cause heading() {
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
  List<String> otherListeners() {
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
    return calls.stream()
        .collect(groupingBy(text, LinkedHashMap::new, mapping(Call::site, toList())))
        .entrySet()
        .stream()
        .filter(each -> !each.getKey().isEmpty())
        .map(each -> names.together(each.getValue()) + ": " + each.getKey());
  }

  /** Returns how to make the calls safe, and then how to accept them. */
  List<SuggestedFix> fixes() {
    List<SuggestedFix> fixes = new ArrayList<>();
    calls.stream().flatMap(call -> call.place().fix().stream()).findFirst().ifPresent(fixes::add);
    if (calls.stream().anyMatch(call -> call.place().work() == Work.REQUEST)) {
      fixes.add(
          SuggestedFix.of(
              "Give each request a key from the record, if its receiver drops repeats by one."));
    }
    List<String> marks = calls.stream().flatMap(call -> call.place().marks().stream()).toList();
    fixes.add(
        SuggestedFix.of(
                "%s that a retry does no harm at these places, and accept them with this comment above line %s."
                    .formatted(
                        fixes.isEmpty() ? "Check" : "Or, for what is left, check",
                        heading().site().startLine()))
            .showing(Optional.of(AcceptingComment.ofListener(marks))));
    return fixes;
  }
}
