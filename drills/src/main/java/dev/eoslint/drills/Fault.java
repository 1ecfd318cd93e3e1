package dev.eoslint.drills;

import java.util.List;

/** What sets one drill apart from the others. */
interface Fault {
  /** Starts the application, exposes it to the fault, and waits until it has caught up. */
  void inject(DrillRun run) throws Exception;

  /** Returns what the way this drill was set up keeps it from testing. */
  default List<Caveat> caveats(DrillRun run) {
    return List.of();
  }
}
