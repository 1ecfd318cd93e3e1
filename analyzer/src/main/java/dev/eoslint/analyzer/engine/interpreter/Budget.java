package dev.eoslint.analyzer.engine.interpreter;

import java.util.function.Supplier;

/**
 * The work that one entry point may cause, in statements and expressions: a guard against
 * pathological input.
 *
 * <p>Every entry point gets the same, whatever ran before it. Steps are counted, not timed, so
 * results do not depend on the machine.
 */
public final class Budget {
  /** The steps of each entry point. */
  public static final int STEPS = 200_000;

  private static final int UNLIMITED = Integer.MAX_VALUE;

  private int taken;
  private int callLimit = UNLIMITED;
  private boolean extended;

  Budget() {}

  /** Unwinds a call that is pruned. */
  static final class CallTooLong extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private CallTooLong() {
      super(null, null, false, false);
    }
  }

  /**
   * Takes one step; returns whether there was one left.
   *
   * @throws CallTooLong if the step is past the limit of the current call
   */
  boolean take() {
    taken++;
    if (taken > callLimit) {
      throw new CallTooLong();
    }
    return !isSpent();
  }

  /** Counts work that is no statement or expression, but can be asked for as often. */
  void charge(int steps) {
    taken += steps;
  }

  void limitCall(int steps) {
    callLimit = taken + steps;
    extended = false;
  }

  /** Adds to the limit of the current call, once. */
  void extendCall(int steps) {
    if (!extended) {
      callLimit += steps;
      extended = true;
    }
  }

  /** Runs work that is done once for all calls, and so does not count against the current one. */
  <T> T outsideOfCall(Supplier<T> work) {
    int left = limitsCall() ? callLimit - taken : UNLIMITED;
    boolean wasExtended = extended;
    liftCallLimit();
    T result = work.get();
    callLimit = left == UNLIMITED ? UNLIMITED : taken + left;
    extended = wasExtended;
    return result;
  }

  void liftCallLimit() {
    callLimit = UNLIMITED;
  }

  boolean limitsCall() {
    return callLimit != UNLIMITED;
  }

  boolean isSpent() {
    return taken >= STEPS;
  }

  void refill() {
    taken = 0;
  }

  int taken() {
    return taken;
  }
}
