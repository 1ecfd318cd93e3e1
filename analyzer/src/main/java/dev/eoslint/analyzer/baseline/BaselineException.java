package dev.eoslint.analyzer.baseline;

/** The baseline cannot be read or written. The file is unchanged. */
public final class BaselineException extends Exception {

  private static final long serialVersionUID = 1L;

  BaselineException(String message) {
    super(message);
  }
}
