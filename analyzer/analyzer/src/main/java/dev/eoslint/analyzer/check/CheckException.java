package dev.eoslint.analyzer.check;

/**
 * The baseline, the merge base or the place that was asked about is unusable. The message says what
 * to do.
 */
public final class CheckException extends Exception {

  private static final long serialVersionUID = 1L;

  CheckException(Exception cause) {
    super(cause.getMessage(), cause);
  }

  CheckException(String message, Exception cause) {
    super(message, cause);
  }

  CheckException(String message) {
    super(message);
  }
}
