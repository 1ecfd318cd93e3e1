package dev.eoslint.analyzer.model;

/**
 * How far the sources prove a finding on the transaction protocol, strongest first. A proof is
 * complete if the producer, its starting state, the path and the threads are known. Each other
 * constant names what is missing.
 */
public enum Proof {
  /** Some run of the program makes the mistake. */
  COMPLETE,
  /** The producer's state was set at start-up, on another thread or by an earlier call. */
  UNKNOWN_START,
  /** The path passes a condition that may rule it out. */
  UNKNOWN_PATH,
  /** The path needs more than one call to fail. */
  SEVERAL_FAILURES,
  /** The path needs an exception from a call that is not known to throw. */
  UNKNOWN_FAILURE,
  /** An earlier call on the path is wrong too, and throws first. */
  EARLIER_MISTAKE,
  /** Nothing shows that the threads run at the same time. */
  UNKNOWN_THREADS,
  /** Nothing shows that the producers exist at the same time. */
  UNKNOWN_LIFETIME,
  /** Code that was not seen to run here may use the producer too. */
  OTHER_CODE,
  /** A library or a framework hook may supply the setting or the transaction. */
  UNSEEN_CODE,
  /** The sources show the step that seems to be missing, so there is no finding. */
  REFUTED;

  public boolean isComplete() {
    return this == COMPLETE;
  }

  /** Returns the proof of a claim that needs both this one and {@code other}. */
  public Proof and(Proof other) {
    return compareTo(other) >= 0 ? this : other;
  }

  /** Returns the proof of a claim for which either this one or {@code other} is enough. */
  public Proof or(Proof other) {
    return compareTo(other) <= 0 ? this : other;
  }
}
