package dev.eoslint.analyzer.baseline;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * What the call of a finding does. Both lists are empty for other findings, and in the entries of
 * earlier releases.
 *
 * @param marks one for each use, as a comment at a listener lists them
 * @param targets one for each use of a known table, procedure or address
 */
public record Calls(List<String> marks, List<String> targets) {
  public static final Calls NONE = new Calls(List.of(), List.of());

  /** Sorts the lists. */
  public Calls {
    marks = marks.stream().sorted().toList();
    targets = targets.stream().sorted().toList();
  }

  /** Returns whether each use is one of {@code earlier}, as far as both tell. */
  boolean areAmong(Calls earlier) {
    return isPartOf(marks, earlier.marks);
  }

  /** Returns whether each use goes to a target of {@code earlier}, as far as both tell. */
  boolean keepTargetsOf(Calls earlier) {
    return isPartOf(targets, earlier.targets);
  }

  /** Returns these calls together with those that only {@code other} has. */
  Calls with(Calls other) {
    return new Calls(
        Stream.concat(marks.stream(), without(other.marks, marks).stream()).toList(),
        Stream.concat(targets.stream(), without(other.targets, targets).stream()).toList());
  }

  private static boolean isPartOf(List<String> some, List<String> all) {
    return all.isEmpty() || without(some, all).isEmpty();
  }

  /** Returns what is left when each of {@code removed} is taken out once. */
  static List<String> without(List<String> all, List<String> removed) {
    List<String> left = new ArrayList<>(all);
    removed.forEach(left::remove);
    return left;
  }
}
