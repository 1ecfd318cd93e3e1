package dev.eoslint.analyzer.baseline;

import dev.eoslint.analyzer.rule.Severity;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;

/**
 * How much is accepted with a finding. Its severities are those that the code alone gives it,
 * without promises and without the severities of the settings.
 *
 * @param severity the default severity
 * @param strict the severity in a strict run
 * @param kind the kind of call, such as {@code http}; empty if there is none
 * @param safeCalls how many calls of that kind the same processing makes that are safe to repeat;
 *     empty if the finding is not at an effect, or the entry does not say
 * @param callers the transactional pipelines that make the call; empty if the entry does not say
 * @param review empty unless the finding is a place that was not checked, and the entry says
 * @param calls what the reported call does
 */
public record Extent(
    Severity severity,
    Severity strict,
    String kind,
    OptionalInt safeCalls,
    List<CallerKey> callers,
    Optional<Review> review,
    Calls calls) {

  /** The kind of a transactional listener that sends nothing. */
  public static final String SINK = "sink";

  /** The kind of one that sends, and so passes the harm of its mistakes on to other services. */
  public static final String RELAY = "relay";

  /** Sorts the callers. */
  public Extent {
    callers = callers.stream().sorted().toList();
  }

  /** Creates an extent without a review and calls. */
  public Extent(
      Severity severity,
      Severity strict,
      String kind,
      OptionalInt safeCalls,
      List<CallerKey> callers) {
    this(severity, strict, kind, safeCalls, callers, Optional.empty(), Calls.NONE);
  }

  Extent withCallers(List<CallerKey> others) {
    return new Extent(severity, strict, kind, safeCalls, others, review, calls);
  }

  Extent withReview(Optional<Review> other) {
    return new Extent(severity, strict, kind, safeCalls, callers, other, calls);
  }

  /** Returns this extent for a finding on these calls. */
  public Extent withCalls(Calls others) {
    return new Extent(severity, strict, kind, safeCalls, callers, review, others);
  }

  boolean isAtLeast(Extent other) {
    return severity.isAtLeast(other.severity)
        && strict.isAtLeast(other.strict)
        && !(kind.equals(SINK) && other.kind.equals(RELAY));
  }

  boolean isAsSevereAs(Extent other) {
    return severity == other.severity && strict == other.strict && kind.equals(other.kind);
  }

  /**
   * Returns whether the reported call can be the {@code earlier} one after an edit. If one more
   * call is safe now, that is the earlier one, fixed, and the reported call is new.
   */
  boolean mayBeEditOf(Extent earlier) {
    return (kind.isEmpty() || earlier.kind.isEmpty() || kind.equals(earlier.kind))
        && safeCalls.orElse(0) <= earlier.safeCalls.orElse(Integer.MAX_VALUE);
  }
}
