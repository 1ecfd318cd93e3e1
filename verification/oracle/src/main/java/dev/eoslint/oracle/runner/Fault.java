package dev.eoslint.oracle.runner;

/**
 * What goes wrong in a run.
 *
 * @param step the number of the step in the run without a fault, counted from 1
 * @param call what the step does
 */
public record Fault(int step, String call, Kind kind) {

  public static final Fault NONE = new Fault(0, "", Kind.NONE);

  /** The ways in which a step can go wrong. */
  public enum Kind {
    NONE("no fault"),
    /** Unfinished sends and tasks are dropped. */
    CRASH_BEFORE("crash before"),
    /** Unfinished sends and tasks finish first. */
    CRASH_AFTER("crash after"),
    FAILS("failure of"),
    FAILS_LATER("late failure of"),
    TAKES_EFFECT_AND_FAILS("effect, then failure of"),
    /** The call fails for its record on every attempt, until the process ends. */
    OUTAGE("outage from"),
    ERROR_STATUS("status 503 for"),
    REBALANCE("rebalance at"),
    SHUTDOWN("shutdown at");

    private final String phrase;

    Kind(String phrase) {
      this.phrase = phrase;
    }
  }

  @Override
  public String toString() {
    return kind == Kind.NONE ? kind.phrase : kind.phrase + " step " + step + " (" + call + ")";
  }
}
