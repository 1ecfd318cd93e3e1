package dev.eoslint.analyzer.dialect.flink;

/**
 * Bounds the graph that a SQL script builds. It can outgrow the text, since each use of a table
 * repeats its options and each insert repeats what its views read.
 */
final class ScriptBudget {

  static final int MAX_LENGTH = 1 << 20;
  static final int MAX_STATEMENTS = 5_000;
  static final int MAX_TOKENS = 50_000;
  static final int MAX_EXPANDED = 100_000;

  private long left;

  private ScriptBudget(long left) {
    this.left = left;
  }

  static ScriptBudget ofScript() {
    return new ScriptBudget(MAX_EXPANDED);
  }

  /** The interpreter bounds the statements that code runs. */
  static ScriptBudget ofCode() {
    return new ScriptBudget(Long.MAX_VALUE);
  }

  /** Counts tables, views and options. */
  void spend(int count) {
    left -= count;
    if (left < 0) {
      throw new ExceededException(
          "its statements expand to more than " + MAX_EXPANDED + " tables, views and options");
    }
  }

  /** A script is past a limit; the message is a clause that names it. */
  static final class ExceededException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    ExceededException(String limit) {
      super(limit);
    }
  }
}
