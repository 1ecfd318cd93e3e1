package dev.eoslint.analyzer.source.git;

/** Git cannot answer. The message says what to do. */
public final class GitException extends Exception {

  private static final long serialVersionUID = 1L;

  public GitException(String message) {
    super(message);
  }
}
