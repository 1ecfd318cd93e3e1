package dev.eoslint.analyzer.checker.machine;

import dev.eoslint.analyzer.checker.library.LibraryCall;
import dev.eoslint.analyzer.checker.library.Values;
import dev.eoslint.analyzer.checker.program.Op;
import dev.eoslint.analyzer.checker.program.Step;
import dev.eoslint.analyzer.checker.value.Aggregate;
import dev.eoslint.analyzer.checker.value.Data;
import dev.eoslint.analyzer.checker.value.Val;
import dev.eoslint.analyzer.checker.value.Val.Offset;
import dev.eoslint.analyzer.checker.value.Val.Partition;
import dev.eoslint.analyzer.knowledge.names.Guess;
import dev.eoslint.analyzer.model.Site;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Simulates the committed offsets of the consumer group. It performs commits, and tells which
 * records they have passed, which a restart will therefore not read again.
 */
final class CommittedOffsets {
  private final Machine machine;
  private final Input input;
  private boolean isNewGroup;

  CommittedOffsets(Machine machine, Input input) {
    this.machine = machine;
    this.input = input;
  }

  /** Returns whether the code has been told that the group has no offset yet. */
  boolean isNewGroup() {
    return isNewGroup;
  }

  /** Returns the set of records that a restarted process will not read. */
  int passed() {
    int set = 0;
    for (int partition = 0; partition < Input.PARTITIONS; partition++) {
      boolean ownOffsets = machine.run.shows(Run.Trait.SEEKS_STORED_OFFSETS);
      set |=
          input.before(
              partition,
              (ownOffsets ? machine.durable.stored() : machine.durable.committed()).get(partition));
    }
    return set;
  }

  /**
   * A new group has no offset in a partition until its first commit there, which matters to a
   * rewind.
   */
  Val committed(int partition) {
    int offset = machine.durable.committed().get(partition);
    isNewGroup |=
        offset == 0
            && !machine.run.struck.isEmpty()
            && machine.strikes(new Fault(Fault.Kind.NEW_GROUP, null, 0, ""));
    return isNewGroup && offset == 0 ? Val.NULL : new Offset(offset);
  }

  void commit(Step.Client client, Step step, LibraryCall call) {
    if (client == Step.Client.COMMIT) {
      machine.mayThrow(
          Fault.Kind.THROWS,
          step,
          machine.thread.records,
          List.of(ConsumerModel.MEMBERSHIP_LOST, ConsumerModel.TIMEOUT));
    }
    Val first = call.argument(0);
    boolean named =
        first instanceof Aggregate
            || (first instanceof Data
                && (client == Step.Client.COMMIT
                    ? !isTimeLimit(call)
                    : call.arguments().size() > 1));
    if (named) {
      offsetsIn(first, step.site())
          .forEach((partition, offset) ->
              moveCommitted(partition, offset, step.site(), RunEvent.Detail.NONE));
      machine.snapshot();
    } else {
      commitPositions(step.site(), RunEvent.Detail.NONE);
    }
  }

  private static boolean isTimeLimit(LibraryCall call) {
    Op written = call.op().arguments().get(0);
    String name =
        written instanceof Op.Field field
            ? field.slot().name()
            : written instanceof Op.Local local
                ? local.name()
                : written instanceof Op.Call made ? made.type() : "";
    return call.arguments().size() == 1 && Guess.TIMEOUT_ARGUMENT.matches(name);
  }

  /**
   * Returns the offsets that the code sends to {@code transaction}. After an abort, unknown ones
   * are taken to cover the records of the transaction: no other value would bring back what was
   * skipped.
   */
  Map<Integer, Integer> offsetsFor(Transaction transaction, Val given, Site site) {
    Map<Integer, Integer> offsets = offsetsIn(given, site);
    if (offsets.isEmpty()
        && machine.run.doubts().get(site) == Run.Doubt.UNKNOWN_OFFSETS
        && machine.run.events.stream().anyMatch(event -> event.kind() == RunEvent.Kind.ABORTED)) {
      input.records().stream()
          .filter(record -> (transaction.records() & (1 << record.index())) != 0)
          .forEach(record -> offsets.merge(record.partition(), record.offset() + 1, Math::max));
    }
    return offsets;
  }

  Map<Integer, Integer> offsetsIn(Val given, Site site) {
    Map<Integer, Integer> found = new TreeMap<>();
    Values.entries(given)
        .orElseGet(() -> Map.of(given, given))
        .forEach((key, value) -> {
          if (key instanceof Partition partition && value instanceof Offset offset) {
            found.put(partition.number(), offset.value());
          } else {
            machine.doubt(site, Run.Doubt.UNKNOWN_OFFSETS);
          }
        });
    return found;
  }

  void commitPositions(Site site, RunEvent.Detail how) {
    for (int partition = 0; partition < Input.PARTITIONS; partition++) {
      moveCommitted(partition, machine.positions.of(partition), site, how);
    }
    machine.snapshot();
  }

  void moveCommitted(int partition, int offset, Site site, RunEvent.Detail how) {
    int passed =
        input.before(partition, offset)
            & ~input.before(partition, machine.durable.committed().get(partition));
    machine.durable = machine.durable.committing(partition, offset);
    if (passed != 0) {
      machine.log(
          new RunEvent(RunEvent.Kind.PASSED, site, passed, null, how, machine.thread.start));
    }
  }
}
