package dev.eoslint.analyzer.engine.interpreter;

import dev.eoslint.analyzer.symbols.MethodSymbol;
import java.util.HashSet;
import java.util.Set;
import java.util.function.Supplier;

/**
 * Counts the statements and expressions that the interpreter evaluates for one entry point, and
 * limits them as a guard against pathological input. It also enforces the smaller limits of {@link
 * CallPruning} and {@link ExactRuns}.
 *
 * <p>Every entry point gets the same, whatever ran before it. Steps are counted, not timed, so
 * results do not depend on the machine.
 */
public final class Budget {
  /** The steps of each entry point. */
  public static final int STEPS = 200_000;

  /**
   * The steps that the running methods then have to get to their ends. Without them, one long call
   * would hide the poll, the commit and the settings around it.
   */
  static final int STEPS_TO_FINISH = 50_000;

  /** The steps that each entry point has besides, for {@link ExactRuns}. */
  static final int EXACT_STEPS = 60_000;

  /** The steps of one exact run. */
  static final int STEPS_OF_EXACT_RUN = 12_000;

  private static final int UNLIMITED = Integer.MAX_VALUE;

  private final Set<MethodSymbol> enteredLate = new HashSet<>();
  private int taken;
  private int callLimit = UNLIMITED;
  private boolean extended;
  private int takenExactly;
  private int exactLimit = UNLIMITED;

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
    if (isExact()) {
      takenExactly++;
      if (takenExactly > exactLimit) {
        throw new ExactRuns.Abandoned();
      }
      return hasStepsLeft();
    }
    taken++;
    if (taken > callLimit) {
      throw new CallTooLong();
    }
    return hasStepsLeft();
  }

  private boolean hasStepsLeft() {
    return taken < STEPS + STEPS_TO_FINISH;
  }

  /** Notes a call after the steps are spent; returns whether it is the first of this method. */
  boolean enterLate(MethodSymbol method) {
    return enteredLate.add(method);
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
    int exactLeft = exactLimit - takenExactly;
    boolean wasExact = isExact();
    endExactRun();
    liftCallLimit();
    T result = work.get();
    callLimit = left == UNLIMITED ? UNLIMITED : taken + left;
    extended = wasExtended;
    exactLimit = wasExact ? takenExactly + exactLeft : UNLIMITED;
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

  /**
   * Counts the steps from here on as those of an exact run; returns whether any are left for it.
   */
  boolean startExactRun() {
    exactLimit = takenExactly < EXACT_STEPS ? takenExactly + STEPS_OF_EXACT_RUN : UNLIMITED;
    return isExact();
  }

  void endExactRun() {
    exactLimit = UNLIMITED;
  }

  boolean isExact() {
    return exactLimit != UNLIMITED;
  }

  void refill() {
    enteredLate.clear();
    takenExactly = 0;
    taken = 0;
  }

  int taken() {
    return taken;
  }
}
