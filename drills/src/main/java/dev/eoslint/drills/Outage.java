package dev.eoslint.drills;

import dev.eoslint.drills.InconclusiveDrillError.Reason;
import java.util.concurrent.Callable;

/**
 * Keeps a system broken until the application has moved on, has stopped, or has proved persistent.
 */
record Outage(Action breakIt, Action repair, Callable<? extends Number> failedCalls, int attempts)
    implements Fault {
  @Override
  public void inject(DrillRun run) throws Exception {
    run.application.start();
    Recovery recovery = new Recovery(run);
    long earlier = failedCalls.call().longValue();
    AutoCloseable repairing = repair::run;
    try (repairing) {
      breakIt.run();
      run.send(run.plan.records());
      run.sendSentinel();
      awaitReaction(run, recovery, () -> failedCalls.call().longValue() - earlier);
    }
    recovery.await();
    run.catchUp();
  }

  private void awaitReaction(DrillRun run, Recovery recovery, Callable<Long> failures)
      throws Exception {
    run.waiter.until(
        () -> failures.call() > 0,
        Reason.FAULT_NEVER_FIRED,
        () -> "no call has failed during the outage.");
    // A batch that is retried as a whole fails once for each of its records.
    long persistent =
        (long) attempts * (run.plan.records().size() + run.plan.sentinel().stream().count());
    run.waiter.until(
        () -> failures.call() >= persistent || recovery.hasMovedOnOrStopped(),
        Reason.NEVER_CAUGHT_UP,
        () ->
            "%d of the %d failed calls that end the outage were made, and %s If it is still retrying, shorten its back-off or lower outageAttempts()."
                .formatted(failures.call(), persistent, run.describeLag()));
  }
}
