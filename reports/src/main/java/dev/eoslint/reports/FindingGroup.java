package dev.eoslint.reports;

import dev.eoslint.analyzer.lint.account.MainCheckAccount;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.rule.Finding;
import dev.eoslint.analyzer.rule.FixDetails;
import dev.eoslint.analyzer.rule.OpenPlace;
import dev.eoslint.analyzer.rule.Severity;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * The findings that one change settles, which reports for people print as one message.
 *
 * @param members one finding for each place
 */
record FindingGroup(List<Finding> members) {

  /** How many places a message lists before it counts the rest. */
  static final int LISTED_PLACES = 4;

  /** A fix, and the members that it is for. */
  record SharedFix(String text, Optional<FixDetails.Snippet> snippet, List<Finding> members) {}

  FindingGroup {
    members = List.copyOf(members);
  }

  /**
   * Groups findings by their cause, in the order of their first members. Findings of different
   * severities stay apart, because only some of them may fail the build. An info on a call of a
   * review has no group.
   */
  static List<FindingGroup> of(List<Finding> findings, Sources sources) {
    Map<List<Object>, List<Finding>> groups = new LinkedHashMap<>();
    for (Finding finding : findings) {
      for (Finding part : finding.unfolded()) {
        if (!sources.isInReview(part)) {
          groups.computeIfAbsent(key(part, finding, sources), key -> new ArrayList<>()).add(part);
        }
      }
    }
    return groups.values().stream().map(FindingGroup::new).toList();
  }

  private static List<Object> key(Finding part, Finding whole, Sources sources) {
    // A part of another rule is a consequence of the whole, and goes where that goes.
    Finding owner = part.rule().equals(whole.rule()) ? part : whole.unfolded().get(0);
    Finding first = whole.unfolded().get(0);
    return owner
        .fixDetails()
        .place()
        .<Object>map(OpenPlace::listener)
        .or(() -> owner.fixDetails().cause())
        .or(() -> editOf(first, sources))
        .map(cause -> List.<Object>of(cause, owner.severity(), owner.lowered()))
        .orElseGet(() -> List.of(first));
  }

  /** Returns what is equal for the findings on one setting that several files repeat. */
  private static Optional<List<Object>> editOf(Finding finding, Sources sources) {
    return finding.site().isInCode() || finding.fix().isEmpty()
        ? Optional.empty()
        : sources
            .lineAt(finding.site())
            .map(line ->
                List.of(
                    finding.rule(), finding.fix(), finding.fixDetails().snippet(), line.strip()));
  }

  /** Returns the question about a listener, if the members are calls that were not checked. */
  Optional<ListenerReview> review() {
    return ListenerReview.of(
        members.stream()
            .flatMap(member -> ListenerReview.Call.of(member.site(), member.fixDetails()).stream())
            .toList());
  }

  /** Returns the member whose why, steps and related places stand for all. */
  Finding first() {
    return members.get(0);
  }

  /** Returns the cause that heads the message; empty if the first member heads it. */
  Optional<FixDetails.Cause> cause() {
    return review()
        .map(ListenerReview::heading)
        .or(() -> members.size() > 1 ? first().fixDetails().cause() : Optional.empty());
  }

  /** Returns whether its message is at a cause, where a suppression would have no effect. */
  boolean standsApart() {
    return cause().isPresent()
        && !rules().contains(MainCheckAccount.RULE)
        && members.stream().noneMatch(member -> member.site().equals(site()));
  }

  /** Returns whether its message already says how to accept it. */
  boolean tellsHowToAccept() {
    return standsApart() || rules().contains(MainCheckAccount.RULE);
  }

  Severity severity() {
    return first().severity();
  }

  Site site() {
    return cause().map(FixDetails.Cause::site).orElse(first().site());
  }

  String message() {
    return cause().map(FixDetails.Cause::message).orElse(first().message());
  }

  List<String> rules() {
    return members.stream().map(Finding::rule).distinct().toList();
  }

  /** Returns the members to list below the heading: all but one that heads the message itself. */
  List<Finding> places() {
    return cause().isPresent() ? members : members.subList(1, members.size());
  }

  /**
   * Returns the why of the first member, with its place if the others have different ones. That of
   * a review names the other listeners.
   */
  String why() {
    Optional<ListenerReview> review = review();
    if (review.isPresent()) {
      return String.join(" ", review.get().otherListeners());
    }
    if (cause().isPresent() && isAtOnePlace()) {
      return members.stream().map(Finding::why).distinct().collect(Collectors.joining(" ")).strip();
    }
    String why = first().why();
    return why.isEmpty()
            || cause().isEmpty()
            || members.stream().allMatch(member -> member.why().equals(why))
        ? why
        : "%s (%s)".formatted(why, placeOf(first()));
  }

  private boolean isAtOnePlace() {
    return members.stream().allMatch(member -> member.site().equals(first().site()));
  }

  ShortPlaces shortPlaces() {
    return new ShortPlaces(site(), members.stream().map(Finding::site).toList());
  }

  String placeOf(Finding member) {
    return shortPlaces().of(member.site());
  }

  /** Returns what names a member's rule after its place; empty if the heading has that rule. */
  String otherRuleOf(Finding member) {
    return member.rule().equals(first().rule()) ? "" : " [" + member.rule() + "]";
  }

  /** Returns what introduces a fix, with a blank after it; empty if the fix is for all members. */
  String leadOf(List<Finding> some) {
    return some.size() == members.size() || isAtOnePlace() ? "" : scopeOf(some) + " ";
  }

  /** Returns what introduces a fix that is only for some members. */
  String scopeOf(List<Finding> some) {
    return "For %s%s:"
        .formatted(
            listed(some).stream().map(this::placeOf).distinct().collect(Collectors.joining(", ")),
            countOfUnlisted(some).map(" "::concat).orElse(""));
  }

  static <T> List<T> listed(List<T> places) {
    return places.subList(0, Math.min(places.size(), LISTED_PLACES));
  }

  /** Returns {@code and 26 more}; empty if all are listed. */
  static Optional<String> countOfUnlisted(List<?> places) {
    return places.size() > LISTED_PLACES
        ? Optional.of("and %s more".formatted(places.size() - LISTED_PLACES))
        : Optional.empty();
  }

  /** Returns what to do. */
  List<SharedFix> fixes() {
    return review()
        .map(review ->
            review.fixes().stream()
                .map(fix -> new SharedFix(fix.text(), fix.snippet(), members))
                .toList())
        .orElseGet(this::fixesOfMembers);
  }

  /** Returns the distinct fixes, except those of members that merely follow from the first. */
  private List<SharedFix> fixesOfMembers() {
    return members.stream()
        .filter(member -> member.rule().equals(first().rule()) || hasTheCause(member))
        .filter(member -> !member.fix().isEmpty() || member.fixDetails().snippet().isPresent())
        .collect(
            Collectors.groupingBy(
                member -> List.of(member.fix(), member.fixDetails().snippet()),
                LinkedHashMap::new,
                Collectors.toList()))
        .values()
        .stream()
        .map(same ->
            new SharedFix(same.get(0).fix(), same.get(0).fixDetails().snippet(), List.copyOf(same)))
        .toList();
  }

  private boolean hasTheCause(Finding member) {
    return cause().isPresent() && cause().equals(member.fixDetails().cause());
  }
}
