package dev.eoslint.analyzer.library;

/**
 * A jar is missing, damaged or past a limit. The message completes the sentence "The library ...".
 */
public final class UnreadableJarException extends Exception {
  private static final long serialVersionUID = 1L;

  UnreadableJarException(String problem) {
    super(problem);
  }

  UnreadableJarException(String problem, Throwable cause) {
    super(problem, cause);
  }
}
