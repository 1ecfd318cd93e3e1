package dev.eoslint.analyzer.checker;

/** How much work all runs of one program may take together. */
public enum SearchBudget {
  /** The budget for a sender in which no suspect can lose a send. */
  SMALL(300_000),
  FULL(6_000_000);

  private final long nodes;

  SearchBudget(long nodes) {
    this.nodes = nodes;
  }

  /** Returns the nodes that the runs may evaluate. */
  long nodes() {
    return nodes;
  }

  /**
   * Returns the fields of objects and events of runs that the search may visit besides. One node
   * can lead to thousands of them.
   */
  long visits() {
    return 2 * nodes;
  }
}
