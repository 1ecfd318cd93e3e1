package dev.eoslint.drills;

import dev.eoslint.drills.InconclusiveDrillError.Reason;
import java.util.Optional;
import java.util.concurrent.Callable;

/** Kills the application while it has done some of the records, and starts it again. */
record Kill(Callable<? extends Number> processed, Optional<String> prefix) implements Fault {
  @Override
  public void inject(DrillRun run) throws Exception {
    int total = run.plan.records().size();
    long earlier = processed.call().longValue();
    Callable<Long> done = () -> processed.call().longValue() - earlier;
    run.send(run.plan.records());
    ProcessTree child = (ProcessTree) run.application.start();
    run.waiter.until(
        () -> {
          requireAlive(child);
          // The offsets come first: read second, they could seem to be ahead of work that was done
          // meanwhile.
          long committed = (long) total - run.uncommitted().size();
          long count = done.call();
          return count > 0 && (committed > count || count >= total / 2);
        },
        Reason.FAULT_NEVER_FIRED,
        () -> "the application has processed only %d of %d records.".formatted(done.call(), total));
    requireAlive(child);
    child.kill();
    if (prefix.isPresent()) {
      // A transaction of the dead process would block its group and its output until it times out.
      TransactionalIds ids = new TransactionalIds(prefix.get(), run.cluster);
      for (String id : ids.latest().keySet()) {
        ids.fence(id);
      }
    }
    run.group.evictMembers();
    if (done.call() >= total) {
      throw new InconclusiveDrillError(
          Reason.FAULT_NEVER_FIRED,
          "all %d records were processed before the kill. Give more records, or slow their work down."
              .formatted(total));
    }
    run.restart();
    run.catchUp();
  }

  private static void requireAlive(ProcessTree child) {
    child
        .exitCode()
        .ifPresent(
            code -> {
              throw new InconclusiveDrillError(
                  Reason.FAULT_NEVER_FIRED,
                  "the process has ended by itself, with exit code " + code + ".");
            });
  }
}
