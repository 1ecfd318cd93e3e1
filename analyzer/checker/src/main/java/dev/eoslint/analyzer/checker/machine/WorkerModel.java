package dev.eoslint.analyzer.checker.machine;

import dev.eoslint.analyzer.checker.library.LibraryCall;
import dev.eoslint.analyzer.checker.library.Values;
import dev.eoslint.analyzer.checker.program.Container;
import dev.eoslint.analyzer.checker.program.Routine;
import dev.eoslint.analyzer.checker.value.Data;
import dev.eoslint.analyzer.checker.value.Thrown;
import dev.eoslint.analyzer.checker.value.Val;
import dev.eoslint.analyzer.checker.value.Val.Rec;
import dev.eoslint.analyzer.model.Site;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Simulates the Kafka Connect worker that drives a sink task: it calls {@code put} with each poll,
 * has the task flush, and commits the offsets. It commits after every poll, the earliest time at
 * which a real one can.
 *
 * <p>Source: {@code WorkerSinkTask.deliverMessages} and {@code commitOffsets}.
 */
final class WorkerModel {
  /** A passing fault is over after one retry, so a record that fails three times always fails. */
  private static final int ATTEMPTS = 3;

  private static final Data TASK = Data.named("this");

  private final Machine machine;
  private final Site site;
  private final Container.Task task;
  private final Routine put;
  private final Optional<Routine> flush;

  /** The offset after the last record that the task has accepted, by partition. */
  private final Map<Integer, Integer> accepted = new TreeMap<>();

  private int failedFlushes;

  WorkerModel(Machine machine, Site site, Container.Task task) {
    List<Routine> roots = machine.program.code().roots();
    this.machine = machine;
    this.site = site;
    this.task = task;
    this.put = roots.get(roots.size() - 1);
    this.flush = roots.stream().limit(roots.size() - 1L).findFirst();
  }

  /** Ends only by an exception: that of the task, or the {@link Halt} of an idle consumer. */
  void drive() {
    while (true) {
      List<Rec> poll = machine.consumer.fetch(site);
      if (!poll.isEmpty()) {
        deliver(poll);
        poll.forEach(record -> accepted.put(record.partition(), record.offset() + 1));
      }
      if (!accepted.isEmpty()) {
        commit();
      }
    }
  }

  private void deliver(List<Rec> records) {
    for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
      machine.consumer.delivers(records, put.site());
      machine.thread = new SimulatedThread(null, 0);
      try {
        machine.routines.enter(put, TASK, List.of(Values.list(List.<Val>copyOf(records))));
        return;
      } catch (Thrown thrown) {
        machine.run.traits.add(Run.Trait.LISTENER_THREW);
        if (!thrown.failure().is("RetriableException")) {
          throw thrown;
        }
      }
    }
    throw new Halt(Run.End.STUCK);
  }

  private void commit() {
    Site place = flush.map(Routine::site).orElse(site);
    machine.thread = new SimulatedThread(null, 0);
    int before = machine.run.events.size();
    Map<Integer, Integer> offsets;
    try {
      offsets = flush.map(this::ask).orElse(accepted);
    } catch (Thrown thrown) {
      rewind(place);
      return;
    }
    doubt(before, place);
    offsets.forEach((partition, offset) -> {
      // The worker ignores an offset that lies past what it has delivered.
      if (offset <= accepted.getOrDefault(partition, -1)) {
        machine.commits.moveCommitted(partition, offset, place, RunEvent.Detail.BY_CONTAINER);
      }
    });
    machine.snapshot();
  }

  private Map<Integer, Integer> ask(Routine code) {
    Map<Val, Val> current = new LinkedHashMap<>();
    accepted.forEach(
        (partition, offset) -> current.put(new Val.Partition(partition), new Val.Offset(offset)));
    Val answer = machine.routines.enter(code, TASK, List.of(Values.map(current)));
    return task.choosesOffsets() ? machine.commits.offsetsIn(answer, code.site()) : accepted;
  }

  private void rewind(Site place) {
    machine.run.traits.add(Run.Trait.LISTENER_THREW);
    if (++failedFlushes == ATTEMPTS) {
      throw new Halt(Run.End.STUCK);
    }
    for (int partition : accepted.keySet()) {
      int committed = machine.durable.committed().get(partition);
      machine.positions.seek(partition, committed, place, RunEvent.Detail.BY_CONTAINER);
    }
    accepted.clear();
  }

  /**
   * Notes a doubt where the search cannot tell what the task's flush covers: it may wait for the
   * thread that drains a queue, or it has survived the failure of a call whose records are unknown,
   * such as the flush of a library.
   */
  private void doubt(int before, Site place) {
    List<RunEvent> events = machine.run.events;
    boolean queued =
        events.stream()
            .anyMatch(event ->
                event.kind() == RunEvent.Kind.HELD && event.detail() == RunEvent.Detail.DRAINED);
    boolean failed =
        events.stream()
            .skip(before)
            .anyMatch(event -> event.kind() == RunEvent.Kind.FAILED && event.records() == 0);
    if ((queued && task.mayDrain()) || failed) {
      machine.doubt(place, Run.Doubt.UNKNOWN_CALL);
    }
  }

  /** {@code super.preCommit()} runs the task's {@code flush}, and returns what it is given. */
  static Val preCommitByDefault(LibraryCall call, Machine machine) {
    call.op().callbacks().forEach(flush -> machine.routines.enter(flush, TASK, call.arguments()));
    return call.argument(0);
  }
}
