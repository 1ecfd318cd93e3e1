package dev.eoslint.drills;

import dev.eoslint.drills.InconclusiveDrillError.Reason;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.clients.admin.TransactionDescription;

/**
 * Plays a rolling update. Each instance processes records while it is alone, since a framework may
 * not create its producer before it has work.
 */
record SecondInstance(String prefix, Application other) implements Fault {
  @Override
  public void inject(DrillRun run) throws Exception {
    run.application.start();
    Set<String> ofFirst = idsUsedFor(run.plan.allButLastRecord(), "first", run);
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
      List<String> shared =
          idsUsedFor(run.plan.lastRecord(), "second", run).stream()
              .filter(ofFirst::contains)
              .toList();
      if (!shared.isEmpty()) {
        throw new AssertionError(
            "Both instances use the transactional id '%s', so they fence each other. Give each instance its own."
                .formatted(shared.get(0)));
      }
      run.catchUp();
    }
  }

  private Set<String> idsUsedFor(List<Input> records, String instance, DrillRun run)
      throws Exception {
    TransactionalIds ids = new TransactionalIds(prefix, run.cluster);
    Map<String, TransactionDescription> before = ids.latest();
    run.send(records);
    run.awaitCommit();
    Set<String> used = ids.usedSince(before);
    if (used.isEmpty()) {
      throw new InconclusiveDrillError(
          Reason.FAULT_NEVER_FIRED,
          "the %s instance has used no transactional id that starts with '%s'."
              .formatted(instance, prefix));
    }
    return used;
  }
}
