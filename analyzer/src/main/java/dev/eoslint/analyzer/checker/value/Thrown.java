package dev.eoslint.analyzer.checker.value;

/** Carries an exception of the program through the code that runs it. */
public final class Thrown extends RuntimeException {
  private static final long serialVersionUID = 1L;
  private final transient Failure failure;

  public Thrown(Failure failure) {
    super(null, null, false, false);
    this.failure = failure;
  }

  public Failure failure() {
    return failure;
  }
}
