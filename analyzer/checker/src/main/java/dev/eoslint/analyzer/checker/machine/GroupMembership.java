package dev.eoslint.analyzer.checker.machine;

import dev.eoslint.analyzer.checker.library.LibraryCall;
import dev.eoslint.analyzer.checker.library.Values;
import dev.eoslint.analyzer.checker.value.Aggregate;
import dev.eoslint.analyzer.checker.value.Val;
import dev.eoslint.analyzer.model.Site;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Simulates the consumer's membership in its group: whether it has its partitions, and the calls of
 * its {@code ConsumerRebalanceListener} when it gets or loses them.
 *
 * <p>Source: {@code ConsumerCoordinator}.
 */
final class GroupMembership {
  private final Machine machine;
  private @Nullable LibraryCall subscription;
  private boolean inListener;
  private boolean inGroup = true;
  private boolean assigned;
  private boolean rejoined;

  GroupMembership(Machine machine) {
    this.machine = machine;
  }

  boolean isInGroup() {
    return inGroup;
  }

  boolean isInRebalanceListener() {
    return inListener;
  }

  /** Returns the consumer's partitions. One that has subscribed has none before it polls. */
  List<Val> assignment() {
    return assigned || subscription == null ? machine.scenario.input().partitions() : List.of();
  }

  /** Starts over with a new consumer. */
  void open() {
    subscription = null;
    reset();
  }

  void subscribe(LibraryCall call) {
    subscription = call;
  }

  /** A consumer that assigns itself partitions takes no part in rebalances. */
  void assign(Val partitions) {
    inGroup = false;
    if (partitions instanceof Aggregate given && given.elements().size() == 1) {
      machine.run.traits.add(Run.Trait.ASSIGNS_ONE_PARTITION);
    }
  }

  /** A consumer that its group has expelled starts anew at the committed offsets. */
  void rejoinIfExpelled() {
    if (!rejoined
        && machine.run.struck.stream()
            .anyMatch(fault -> fault.detail().equals(ConsumerModel.MEMBERSHIP_LOST))) {
      rejoined = true;
      reset();
    }
  }

  void join() {
    if (!assigned) {
      assigned = true;
      notifyListener("onPartitionsAssigned");
    }
  }

  /** Gives the partitions up, after a commit if auto-commit is on. */
  void revoke(Site site, RunEvent.Detail why) {
    if (machine.program.autoCommit()) {
      machine.commits.commitPositions(site, why);
    }
    release();
  }

  /** Gives the partitions up without a commit. */
  void release() {
    if (assigned) {
      assigned = false;
      notifyListener("onPartitionsRevoked");
    }
    reset();
  }

  private void reset() {
    assigned = false;
    machine.positions.reset();
  }

  private void notifyListener(String method) {
    if (subscription != null && subscription.arguments().size() > 1) {
      inListener = true;
      try {
        machine.host.applyMethod(
            subscription.argument(1),
            method,
            List.of(Values.list(machine.scenario.input().partitions())),
            subscription.op());
      } finally {
        inListener = false;
      }
    }
  }
}
