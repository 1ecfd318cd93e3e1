package dev.eoslint.analyzer.model;

import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * A run in which a record is lost or repeated.
 *
 * @param steps what happens, in order; the last is the {@link Kind#HARM harm}
 */
@Api
public record Counterexample(@Api List<Step> steps) {

  /** Shows nothing. */
  @Api public static final Counterexample NONE = new Counterexample(List.of());

  /** Copies the list. */
  public Counterexample {
    steps = List.copyOf(steps);
  }

  /**
   * One thing that happens.
   *
   * @param text a short lower-case clause without line numbers or a final period, such as "the POST
   *     fails"; it can hold names from the sources
   */
  @Api
  public record Step(@Api Kind kind, @Api Site site, @Api String text) {}

  /** The part that a step plays in the run. */
  @Api
  public enum Kind {
    /** The code does something. */
    ACTION,
    /** A crash, a failed call or a rebalance. */
    FAULT,
    /** A restart, a retry or a redelivery. */
    RECOVERY,
    /** The outcome, always the last step. */
    HARM
  }

  /** Returns this run with one more step. */
  @Api
  public Counterexample then(Kind kind, Site site, String text) {
    return new Counterexample(
        Stream.concat(steps.stream(), Stream.of(new Step(kind, site, text))).toList());
  }

  /** Returns whether there are no steps. */
  public boolean isEmpty() {
    return steps.isEmpty();
  }

  /** Returns this counterexample with each text mapped. */
  public Counterexample mapTexts(UnaryOperator<String> text) {
    return new Counterexample(
        steps.stream().map(it -> new Step(it.kind, it.site, text.apply(it.text))).toList());
  }
}
