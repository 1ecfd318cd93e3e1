package dev.eoslint.drills;

/** What sets one drill apart from the others. */
interface Fault {
  /** Starts the application, exposes it to the fault, and waits until it has caught up. */
  void inject(DrillRun run) throws Exception;
}
