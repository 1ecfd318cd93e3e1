package dev.eoslint.drills;

import dev.eoslint.drills.InconclusiveDrillError.Reason;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Fences the producer once the broker has its output. The send itself succeeds, so the code after
 * it still runs, and only the commit fails.
 */
final class Fencing implements Fault {
  private final String prefix;
  private final String outputTopic;
  private final boolean restarts;
  private final AtomicBoolean armed = new AtomicBoolean(true);
  private final CompletableFuture<Boolean> aborted = new CompletableFuture<>();

  Fencing(String prefix, String outputTopic, boolean restarts) {
    this.restarts = restarts;
    this.prefix = prefix;
    this.outputTopic = outputTopic;
  }

  @Override
  public void inject(DrillRun run) throws Exception {
    // Only the last record meets the fault: a later one would race with the restart.
    run.send(run.plan.allButLastRecord());
    run.application.start();
    run.awaitCommit();
    Action reaction = restarts ? run::restart : new Recovery(run)::await;
    fenceLastRecord(run);
    reaction.run();
    run.catchUp();
  }

  @Override
  public List<Caveat> caveats(DrillRun run) {
    return restarts ? run.application.caveatsOfRestart() : List.of();
  }

  private void fenceLastRecord(DrillRun run) throws Exception {
    FencingInterceptor.Listener listener =
        (id, topic) -> {
          if (id.startsWith(prefix) && topic.equals(outputTopic) && armed.getAndSet(false)) {
            fence(id, run.cluster);
          }
        };
    FencingInterceptor.LISTENERS.add(listener);
    try {
      run.send(run.plan.lastRecord());
      run.waiter.until(aborted::isDone, Reason.FAULT_NEVER_FIRED, this::describeMiss);
    } finally {
      FencingInterceptor.LISTENERS.remove(listener);
    }
    if (!run.waiter.answer(aborted)) {
      throw new InconclusiveDrillError(
          Reason.FAULT_NEVER_FIRED,
          "the producer that wrote to '%s' has no open transaction on this broker."
              .formatted(outputTopic));
    }
  }

  /** Kafka only logs what an interceptor throws, so a failure is passed to the test's thread. */
  private void fence(String id, Cluster cluster) {
    try {
      aborted.complete(new TransactionalIds(prefix, cluster).fence(id));
    } catch (Exception failure) {
      aborted.completeExceptionally(failure);
    }
  }

  private String describeMiss() {
    return "no producer whose transactional id starts with '%s' was seen to write to '%s'."
            .formatted(prefix, outputTopic)
        + " It must run in this JVM, with interceptor.classes="
        + FencingInterceptor.class.getName()
        + ".";
  }
}
