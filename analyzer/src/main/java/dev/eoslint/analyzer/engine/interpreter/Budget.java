package dev.eoslint.analyzer.engine.interpreter;

/**
 * How much work roots may cause, in steps: each one, and all of a run together.
 *
 * <p>A root that is too large for its share is followed only in part. In trees with many such roots
 * the shares get smaller, so that the time of a run does not grow with what cannot be followed
 * anyway. Steps are counted and not timed, so that results do not depend on the machine.
 */
public final class Budget {

  /** Enough for all but the largest roots of applications. */
  static final int LARGEST_SHARE = 30_000;

  /** Enough for a method that calls few others. */
  static final int SMALLEST_SHARE = 500;

  /** Each root gets this part of what the roots before it have left. */
  private static final int SHARES = 20;

  /** Enough to execute all that has to do with the clients of most applications. */
  static final int PLENTY = 10_000;

  private static final int NO_DETOUR = Integer.MIN_VALUE;

  private int common = LARGEST_SHARE * SHARES;
  private int share = LARGEST_SHARE;
  private int left = LARGEST_SHARE;
  private long taken;
  private int endOfDetour = NO_DETOUR;

  /** Ends the execution of a detour. */
  static final class DetourTooLong extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private DetourTooLong() {
      super(null, null, false, false);
    }
  }

  /**
   * Takes one step; returns whether there was one left.
   *
   * @throws DetourTooLong when it is one too many for the detour that execution is on
   */
  boolean take() {
    left--;
    taken++;
    if (left < endOfDetour) {
      throw new DetourTooLong();
    }
    return left > 0;
  }

  void startDetour(int steps) {
    endOfDetour = left - steps;
  }

  void endDetour() {
    endOfDetour = NO_DETOUR;
  }

  boolean isOnDetour() {
    return endOfDetour != NO_DETOUR;
  }

  boolean isSpent() {
    return left <= 0;
  }

  /** Returns whether so few steps were taken that there is no need to choose what to execute. */
  public boolean isPlenty() {
    return taken < PLENTY;
  }

  /** Gives the next root its share. */
  void refill() {
    common = Math.max(common - (share - Math.max(left, 0)), 0);
    share = Math.max(common / SHARES, SMALLEST_SHARE);
    left = share;
  }
}
