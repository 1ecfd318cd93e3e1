package dev.eoslint.analyzer.git;

/** A revision cannot be read. The message says what to do. */
public final class GitException extends Exception {

  private static final long serialVersionUID = 1L;

  GitException(String message) {
    super(message);
  }
}
