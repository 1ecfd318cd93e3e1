package dev.eoslint.analyzer.checker.machine;

/**
 * The exception that ends a simulated run at once, as when no record is left or the budget is
 * spent. The simulated code cannot catch it, and none of its {@code finally} blocks run.
 */
final class Halt extends RuntimeException {
  private static final long serialVersionUID = 1L;
  final Run.End end;

  Halt(Run.End end) {
    super(null, null, false, false);
    this.end = end;
  }
}
