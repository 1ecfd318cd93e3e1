package dev.eoslint.analyzer.model.guarantee;

import dev.eoslint.analyzer.model.Api;
import dev.eoslint.analyzer.model.Grounds;

/** A guarantee and what it rests on. */
@Api
public record Verdict(Guarantee guarantee, @Api Grounds grounds) {

  /** Returns the verdict that {@code grounds} justify. */
  public static Verdict of(Grounds grounds) {
    return new Verdict(Guarantee.of(grounds), grounds);
  }

  /** Returns whether it says "once" although the framework is set up to drop some records. */
  public boolean dropsRecords() {
    return guarantee.satisfies(Guarantee.EFFECTIVELY_ONCE)
        && grounds.assumptions().stream().anyMatch(Grounds.Assumption::dropsRecords);
  }
}
