package dev.eoslint.analyzer.checker.machine;

/** Ends a life at once, without running any {@code finally} block. */
final class Halt extends RuntimeException {
  private static final long serialVersionUID = 1L;
  final Run.End end;

  Halt(Run.End end) {
    super(null, null, false, false);
    this.end = end;
  }
}
