package dev.eoslint.analyzer.checker.value;

/**
 * The real Java exception by which the simulator unwinds its own stack when the simulated program
 * throws. It carries the program's exception, a {@link Failure}, to the simulated handler.
 */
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
