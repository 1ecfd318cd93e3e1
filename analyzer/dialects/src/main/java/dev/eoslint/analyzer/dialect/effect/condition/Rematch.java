package dev.eoslint.analyzer.dialect.effect.condition;

import dev.eoslint.analyzer.checker.program.RowMatch;
import dev.eoslint.analyzer.dialect.effect.idempotency.Batches;
import dev.eoslint.analyzer.dialect.effect.idempotency.WriteDescription;
import dev.eoslint.analyzer.engine.spi.Invocation;
import dev.eoslint.analyzer.model.IdempotencyEvidence;
import dev.eoslint.analyzer.model.Site;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * Whether a retry of a write matches the row that the first run has changed.
 *
 * @param column the column that decides it; empty if none does
 * @param byLastValue whether it only holds until the next record puts its own value there
 */
public record Rematch(RowMatch match, String column, boolean byLastValue) {

  public Rematch(RowMatch match, String column) {
    this(match, column, false);
  }

  public static final Rematch AS_BEFORE = new Rematch(RowMatch.AS_BEFORE, "");
  public static final Rematch UNKNOWN = new Rematch(RowMatch.UNKNOWN, "");

  /** One alternative that may still hold is enough for a retry to match. */
  private static final List<RowMatch> OF_ALTERNATIVES =
      List.of(RowMatch.MATCHES, RowMatch.AS_BEFORE, RowMatch.UNKNOWN, RowMatch.NO_LONGER);

  /** Returns the answer if all of these conditions must hold. */
  public static Rematch ofAll(Collection<Rematch> parts) {
    return parts.stream()
        .min(Comparator.comparing(Rematch::match).thenComparing(Rematch::byLastValue))
        .orElse(AS_BEFORE);
  }

  /** Returns the answer if one of these conditions must hold. */
  public static Rematch ofAny(Collection<Rematch> parts) {
    return parts.stream()
        .min(
            Comparator.comparing((Rematch part) -> OF_ALTERNATIVES.indexOf(part.match))
                .thenComparing(part -> !part.byLastValue))
        .orElse(AS_BEFORE);
  }

  /** Returns the answer for statements of which it is not known which one runs. */
  public static Rematch common(Collection<Rematch> candidates) {
    return candidates.stream().allMatch(Rematch::fails)
            || candidates.stream().allMatch(Rematch::holds)
        ? ofAny(candidates)
        : UNKNOWN;
  }

  /**
   * Returns the answer for the transaction of {@code write}. The retry of a batch starts at its
   * first record, and finds the value of its last.
   */
  public Rematch at(Invocation write) {
    return fails() && byLastValue && Batches.surround(write) ? UNKNOWN : this;
  }

  /** Returns whether the condition is false in a retry. */
  public boolean fails() {
    return match == RowMatch.NO_LONGER;
  }

  /** Returns whether the write does not keep its condition from holding again. */
  public boolean holds() {
    return match == RowMatch.MATCHES || match == RowMatch.AS_BEFORE;
  }

  public boolean isUnknown() {
    return match == RowMatch.UNKNOWN;
  }

  /** Returns the guard of the write at {@code site}, if its condition is false in a retry. */
  public Optional<IdempotencyEvidence> guard(Site site) {
    return fails() ? Optional.of(WriteDescription.conditionOn(column, site)) : Optional.empty();
  }
}
