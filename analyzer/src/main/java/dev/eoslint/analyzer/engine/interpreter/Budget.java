package dev.eoslint.analyzer.engine.interpreter;

/**
 * The work that one entry point may cause, in statements and expressions.
 *
 * <p>Every entry point gets the same, whatever ran before it. Steps are counted, not timed, so
 * results do not depend on the machine.
 */
public final class Budget {
  /** The steps of each entry point. */
  public static final int STEPS = 30_000;

  private static final int UNLIMITED = Integer.MAX_VALUE;

  private int taken;
  private int callLimit = UNLIMITED;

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

  void limitCall(int steps) {
    callLimit = taken + steps;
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

  void charge(int steps) {
    taken += steps;
  }
}
