package dev.eoslint.drills;

/** Something that a drill cannot test as it is set up. */
enum Caveat {
  /**
   * A restart of a {@link Drill#runningApplication} keeps its objects, which a crash would lose.
   */
  MEMORY_SURVIVES_RESTART(
      "acceptMemoryAcrossRestarts",
      "Only the consumers are restarted, not the application's objects, so a duplicate filter in memory passes this drill and fails after a crash."
          + " To test that, use application() instead of runningApplication(), with a ChildProcess if static fields hold state."),

  /** Without a sentinel, an instance of {@link Drill#secondInstance} has idle partitions. */
  IDLE_PARTITIONS(
      "acceptIdlePartitions",
      "A producer that is created only for a record of another partition is not seen. Add a sentinel() to give each partition work.");

  private final String acceptance;
  private final String text;

  Caveat(String acceptance, String text) {
    this.acceptance = acceptance;
    this.text = text;
  }

  /** Returns the method of {@link Drill} that accepts it. */
  String acceptance() {
    return acceptance;
  }

  String text() {
    return text;
  }
}
