package dev.eoslint.reports;

import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.rule.Finding;
import dev.eoslint.analyzer.rule.Remedy;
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
 * @param members one finding for each place, none of them with parts
 */
record FindingGroup(List<Finding> members) {

  /** How many places a message lists before it counts the rest. */
  static final int LISTED_PLACES = 4;

  /** A fix, and the members that it is for. */
  record Fix(String text, Optional<Remedy.Snippet> snippet, List<Finding> members) {}

  FindingGroup {
    members = List.copyOf(members);
  }

  /**
   * Groups findings by their cause, in the order of their first members. Findings of different
   * severities stay apart, because only some of them may fail the build.
   */
  static List<FindingGroup> of(List<Finding> findings) {
    Map<List<Object>, List<Finding>> groups = new LinkedHashMap<>();
    for (Finding finding : findings) {
      for (Finding part : finding.unfolded()) {
        groups.computeIfAbsent(key(part, finding), key -> new ArrayList<>()).add(part);
      }
    }
    return groups.values().stream().map(FindingGroup::new).toList();
  }

  private static List<Object> key(Finding part, Finding whole) {
    // A part of another rule is a consequence of the whole, and goes where that goes.
    Finding owner = part.rule().equals(whole.rule()) ? part : whole.unfolded().get(0);
    return owner
        .remedy()
        .cause()
        .map(cause -> List.<Object>of(cause, owner.severity(), owner.lowered()))
        .orElseGet(() -> List.of(whole.unfolded().get(0)));
  }

  /** Returns the member whose why, steps and related places stand for all. */
  Finding first() {
    return members.get(0);
  }

  /** Returns the cause that heads the message; empty if the first member heads it. */
  Optional<Remedy.Cause> cause() {
    return members.size() > 1 ? first().remedy().cause() : Optional.empty();
  }

  Severity severity() {
    return first().severity();
  }

  Site site() {
    return cause().map(Remedy.Cause::site).orElse(first().site());
  }

  String message() {
    return cause().map(Remedy.Cause::message).orElse(first().message());
  }

  List<String> rules() {
    return members.stream().map(Finding::rule).distinct().toList();
  }

  /** Returns the members to list below the heading: all but one that heads the message itself. */
  List<Finding> places() {
    return cause().isPresent() ? members : members.subList(1, members.size());
  }

  /** Returns the distinct fixes, except those of members that merely follow from the first. */
  List<Fix> fixes() {
    return members.stream()
        .filter(member -> member.rule().equals(first().rule()) || hasTheCause(member))
        .filter(member -> !member.fix().isEmpty() || member.remedy().snippet().isPresent())
        .collect(
            Collectors.groupingBy(
                member -> List.of(member.fix(), member.remedy().snippet()),
                LinkedHashMap::new,
                Collectors.toList()))
        .values()
        .stream()
        .map(same -> new Fix(same.get(0).fix(), same.get(0).remedy().snippet(), List.copyOf(same)))
        .toList();
  }

  private boolean hasTheCause(Finding member) {
    return cause().isPresent() && cause().equals(member.remedy().cause());
  }
}
