package dev.eoslint.analyzer.baseline;

import java.util.List;
import java.util.stream.Stream;

/**
 * What is accepted at a place that was not checked. Only a person has judged such a place, so the
 * acceptance holds for no other check or value.
 *
 * @param checks the names of the undecided main checks
 * @param value the checksums of the call or setting, and of a value on other lines
 */
public record Review(List<String> checks, String value) {

  /** Sorts the checks and drops repeated ones. */
  public Review {
    checks = checks.stream().distinct().sorted().toList();
  }

  /** Returns this review with the checks of {@code other} added. */
  Review withChecksOf(Review other) {
    return new Review(Stream.concat(checks.stream(), other.checks.stream()).toList(), value);
  }

  boolean hasChecksOf(Review other) {
    return checks.containsAll(other.checks);
  }
}
