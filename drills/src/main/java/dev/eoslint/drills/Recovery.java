package dev.eoslint.drills;

import dev.eoslint.drills.InconclusiveDrillError.Reason;
import java.util.HashSet;
import java.util.Set;

/**
 * Lets the application deal with a failure in its own way. A restart would bring back a record that
 * was skipped and not yet committed, and so hide its loss. Only an application that has stopped
 * gets one.
 */
final class Recovery {
  private final DrillRun run;

  /** The listeners of other topics can share the group, and stay in it when these stop. */
  private final Set<String> readers = new HashSet<>();

  /** Waits until the started application reads the topic. */
  Recovery(DrillRun run) throws Exception {
    this.run = run;
    readers.addAll(run.group.awaitReaders(run.plan.topic()));
  }

  boolean hasMovedOnOrStopped() throws Exception {
    return run.uncommitted().isEmpty() || hasStopped();
  }

  /** Call this once the fault is over. */
  void await() throws Exception {
    run.sendSentinel();
    run.waiter.until(this::hasMovedOnOrStopped, Reason.NEVER_CAUGHT_UP, run::describeLag);
    if (hasStopped()) {
      run.restart();
    }
  }

  private boolean hasStopped() throws Exception {
    readers.addAll(run.group.readersOf(run.plan.topic()));
    return run.group.members().stream().noneMatch(readers::contains);
  }
}
