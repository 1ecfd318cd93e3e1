package dev.eoslint.analyzer.library;

/**
 * A jar is missing, damaged or past a limit. The message completes the sentence "The library ...".
 */
public final class UnreadableJarException extends Exception {
  private static final long serialVersionUID = 1L;
  private static final String FETCH_AGAIN =
      "Fetch or build it again, or take it off the class path.";

  private final String remedy;

  UnreadableJarException(String problem) {
    this(problem, FETCH_AGAIN);
  }

  UnreadableJarException(String problem, String remedy) {
    super(problem);
    this.remedy = remedy;
  }

  UnreadableJarException(String problem, Throwable cause) {
    super(problem, cause);
    this.remedy = FETCH_AGAIN;
  }

  /** Returns what the user can do about it. */
  public String remedy() {
    return remedy;
  }
}
