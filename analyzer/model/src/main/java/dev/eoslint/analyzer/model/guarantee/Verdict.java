package dev.eoslint.analyzer.model.guarantee;

import dev.eoslint.analyzer.model.Grounds;

/** A guarantee and what it rests on. */
public record Verdict(Guarantee guarantee, Grounds grounds) {

  /** Returns the verdict that {@code grounds} justify. */
  public static Verdict of(Grounds grounds) {
    return new Verdict(Guarantee.of(grounds), grounds);
  }
}
