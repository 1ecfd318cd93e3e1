package dev.eoslint.analyzer.checker.machine;

import dev.eoslint.analyzer.model.Site;
import org.jspecify.annotations.Nullable;

/**
 * The outcome that a simulated run has taken for one condition that could not be computed. The
 * model checker flips it to explore the other branch.
 */
public record Choice(long symbol, Kind kind, Site site, boolean taken) {
  /** What the condition depends on. */
  public enum Kind {
    /** The content of a record: both ways occur, and a redelivery takes the same one. */
    CONTENT,
    /** The clock or the size of a poll or buffer: both ways occur, for any record. */
    LOAD,
    /** Settings or unseen code: perhaps only one way occurs. */
    OPAQUE
  }

  // These run all the time, and the desugared methods would box the symbol.
  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof Choice choice
        && symbol == choice.symbol
        && taken == choice.taken
        && kind == choice.kind
        && site.equals(choice.site);
  }

  @Override
  public int hashCode() {
    return (Long.hashCode(symbol) * 31 + site.hashCode()) * 31 + Boolean.hashCode(taken);
  }
}
