package dev.eoslint.drills;

import dev.eoslint.drills.InconclusiveDrillError.Reason;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Callable;

/** Kills the application while it has done some of the records, and starts it again. */
final class Kill implements Fault {
  /** Auto-commit comes every five seconds. A kill before the first one could lose nothing. */
  private static final Duration TIME_TO_COMMIT = Duration.ofSeconds(7);

  private final Callable<? extends Number> processed;
  private final Optional<String> prefix;
  private long lastIdle = System.nanoTime();

  Kill(Callable<? extends Number> processed, Optional<String> prefix) {
    this.processed = processed;
    this.prefix = prefix;
  }

  @Override
  public void inject(DrillRun run) throws Exception {
    int total = run.plan.records().size();
    long earlier = processed.call().longValue();
    Callable<Long> done = () -> processed.call().longValue() - earlier;
    run.send(run.plan.records());
    ProcessTree child = (ProcessTree) run.application.start();
    // The offsets are read first, or they could seem to be ahead of work that was done meanwhile.
    run.waiter.until(
        () ->
            child.exitCode().isPresent()
                || isDue(total - run.uncommitted().size(), done.call(), total),
        Reason.FAULT_NEVER_FIRED,
        () -> "the application has processed only %d of %d records.".formatted(done.call(), total));
    if (child.exitCode().isPresent()) {
      throw new InconclusiveDrillError(
          Reason.FAULT_NEVER_FIRED,
          "the process has ended by itself, with exit code " + child.exitCode().get() + ".");
    }
    child.kill();
    abortTransactions(run.cluster);
    run.stop();
    if (done.call() >= total) {
      throw new InconclusiveDrillError(
          Reason.FAULT_NEVER_FIRED,
          "all %d records were processed before the kill. Make their work take ten seconds in all."
              .formatted(total));
    }
    run.restart();
    run.catchUp();
  }

  private boolean isDue(int committed, long done, int total) {
    if (done <= 0) {
      lastIdle = System.nanoTime();
      return false;
    }
    boolean couldCommit = committed > 0 || System.nanoTime() - lastIdle > TIME_TO_COMMIT.toNanos();
    return committed > done || (done >= total / 2 && couldCommit);
  }

  /** A transaction of the dead process would block its group and its output until it times out. */
  private void abortTransactions(Cluster cluster) throws Exception {
    if (prefix.isPresent()) {
      TransactionalIds ids = new TransactionalIds(prefix.get(), cluster);
      for (String id : ids.latest().keySet()) {
        ids.fence(id);
      }
    }
  }
}
