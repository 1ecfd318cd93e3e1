package dev.eoslint.drills;

import dev.eoslint.drills.InconclusiveDrillError.Reason;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.apache.kafka.clients.admin.TransactionDescription;

/**
 * Plays a rolling update. Each instance processes records while it is alone, since a framework may
 * not create its producer before it has work. An instance has the ids that it initializes as well
 * as those that it uses: with the workers {@code tx-0} and {@code tx-1}, each instance may get its
 * record on another one.
 */
record SecondInstance(String prefix, Application other) implements Fault {
  @Override
  public void inject(DrillRun run) throws Exception {
    TransactionalIds ids = new TransactionalIds(prefix, run.cluster);
    Map<String, TransactionDescription> beforeFirst = ids.latest();
    run.application.start();
    process(run.plan.allButLastRecord(), "first", run);
    // In this order, an id that gets its first transaction meanwhile is not missed.
    Set<String> ofFirst = new TreeSet<>(ids.initializedSince(beforeFirst));
    ofFirst.addAll(ids.usedSince(beforeFirst));
    Map<String, TransactionDescription> beforeSecond = ids.latest();
    Set<String> members = run.group.members();
    try (Instance second = new Instance(other)) {
      second.start();
      run.waiter.until(
          () -> !members.containsAll(run.group.members()),
          Reason.FAULT_NEVER_FIRED,
          () -> "the second instance has not joined the group.");
      run.group.awaitReaders(run.plan.topic());
      run.application.stop();
      run.waiter.until(
          () -> run.group.members().stream().noneMatch(members::contains),
          Reason.COULD_NOT_RUN,
          () -> "the first instance has not left the group.");
      // Until now, a transaction could still be one of the first instance.
      Map<String, TransactionDescription> afterFirst = ids.latest();
      Set<String> ofSecond = new TreeSet<>(ids.initializedSince(beforeSecond));
      process(run.plan.lastRecord(), "second", run);
      ofSecond.addAll(ids.initializedSince(beforeSecond));
      ofSecond.addAll(ids.usedSince(afterFirst));
      List<String> shared = ofSecond.stream().filter(ofFirst::contains).toList();
      if (!shared.isEmpty()) {
        throw new AssertionError(
            "Both instances use the transactional id '%s', so they fence each other. Give each instance its own."
                .formatted(shared.get(0)));
      }
      run.catchUp();
    }
  }

  @Override
  public List<Caveat> caveats(DrillRun run) {
    return run.plan.sentinel().isPresent() || run.partitions() == 1
        ? List.of()
        : List.of(Caveat.IDLE_PARTITIONS);
  }

  private void process(List<Input> records, String instance, DrillRun run) throws Exception {
    TransactionalIds ids = new TransactionalIds(prefix, run.cluster);
    Map<String, TransactionDescription> before = ids.latest();
    run.send(records);
    run.sendSentinelToAllPartitions();
    run.awaitCommit();
    if (ids.usedSince(before).isEmpty()) {
      throw new InconclusiveDrillError(
          Reason.FAULT_NEVER_FIRED,
          "the %s instance has used no transactional id that starts with '%s'."
              .formatted(instance, prefix));
    }
  }
}
