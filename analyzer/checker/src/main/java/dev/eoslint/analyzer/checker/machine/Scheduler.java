package dev.eoslint.analyzer.checker.machine;

import dev.eoslint.analyzer.checker.value.PendingResult;
import dev.eoslint.analyzer.checker.value.Thrown;
import dev.eoslint.analyzer.checker.value.Val;
import dev.eoslint.analyzer.model.Site;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * Decides when asynchronous tasks and sends finish in a simulated run. They finish as late as the
 * program allows, since that is when the most work is unfinished at an offset commit. Tasks of a
 * pool end in the reverse order of their start.
 */
final class Scheduler {
  private final Machine machine;
  private final List<Pending> pending = new ArrayList<>();

  private record Pending(PendingResult promise, Kind kind, Runnable completion) {}

  private enum Kind {
    SEND,
    ORDERED_TASK,
    TASK,
    STALLED_TASK
  }

  Scheduler(Machine machine) {
    this.machine = machine;
  }

  PendingResult spawn(Site site, boolean ordered, Supplier<Val> task) {
    int generation = machine.thread.generation + 1;
    if (generation > Evaluator.MOST_ROUNDS) {
      // A task that schedules itself again would only end with the budget.
      throw new Halt(Run.End.OUT_OF_BUDGET);
    }
    PendingResult promise = new PendingResult();
    int records = machine.thread.records;
    int handlers = machine.thread.handlers;
    boolean startsUp = !machine.run.shows(Run.Trait.POLLS);
    int logged = machine.run.events.size();
    machine.log(RunEvent.Kind.SPAWNED, site, records);
    promise.whenDone(() -> noteEnd(promise, logged));
    boolean stalls =
        !ordered
            && records == 1
            && machine.program.container().isEmpty()
            && machine.strikes(new Fault(Fault.Kind.STALLS, null, records, site.toString()));
    pending.add(
        new Pending(
            promise,
            ordered ? Kind.ORDERED_TASK : stalls ? Kind.STALLED_TASK : Kind.TASK,
            () ->
                onOtherThread(
                    records,
                    handlers,
                    site,
                    () -> complete(promise, site, startsUp, generation, task))));
    return promise;
  }

  /** Starts a task that the current thread runs later, and so in its transactions. */
  PendingResult defer(Site site, Supplier<Val> task) {
    SimulatedThread starter = machine.thread;
    return spawn(
        site,
        false,
        () -> {
          machine.thread.transactions = starter.transactions;
          return task.get();
        });
  }

  private void noteEnd(PendingResult task, int spawned) {
    List<RunEvent> events = machine.run.events;
    if (task.failure().isEmpty()
        && events.subList(spawned, events.size()).stream()
            .noneMatch(event -> event.kind() == RunEvent.Kind.PASSED)) {
      RunEvent start = events.get(spawned);
      events.set(
          spawned,
          new RunEvent(
              start.kind(), start.site(), start.records(), null, RunEvent.Detail.IN_TIME, null));
    }
  }

  private void complete(
      PendingResult promise, Site site, boolean startsUp, int generation, Supplier<Val> task) {
    machine.thread.generation = generation;
    machine.thread.startsUp = startsUp;
    Val result;
    try {
      result = task.get();
      machine.mayFailTask(site);
    } catch (Thrown thrown) {
      machine.log(RunEvent.Kind.TASK_FAILED, site, machine.thread.records);
      machine.thread.handlers++;
      promise.fail(thrown.failure());
      return;
    }
    promise.complete(result);
  }

  void addSend(PendingResult promise, Site site, int records, Runnable completion) {
    pending.add(new Pending(promise, Kind.SEND, () -> onOtherThread(records, 0, site, completion)));
  }

  private void onOtherThread(int records, int handlers, Site start, Runnable code) {
    SimulatedThread caller = machine.thread;
    machine.thread = new SimulatedThread(start, records);
    machine.thread.handlers = handlers;
    try {
      code.run();
    } finally {
      machine.thread = caller;
    }
  }

  void await(PendingResult promise) {
    for (int attempt = 0; attempt < Evaluator.MOST_ROUNDS && !promise.isDone(); attempt++) {
      int before = pending.size();
      runFor(promise);
      if (pending.size() == before) {
        break;
      }
    }
    runUntil(promise::isDone);
    if (promise.failure().isPresent()) {
      machine.log(
          RunEvent.Kind.NOTICED,
          machine.consumer.lastPoll(),
          machine.thread.records,
          RunEvent.Detail.BY_WAITING);
    }
  }

  private void runFor(PendingResult promise) {
    promise.needs().stream().filter(need -> !need.isDone()).toList().forEach(this::runFor);
    for (Pending each : List.copyOf(pending)) {
      if (each.promise().equals(promise)) {
        if (each.kind() == Kind.ORDERED_TASK) {
          runUntil(promise::isDone, Kind.ORDERED_TASK);
        } else {
          run(each);
        }
      }
    }
  }

  /** Runs what ends by itself while the thread polls. */
  void passTime() {
    while (pending.stream().anyMatch(each -> each.kind() != Kind.STALLED_TASK)) {
      runUntil(() -> false, Kind.ORDERED_TASK);
      runUntil(() -> false, Kind.TASK);
      runUntil(() -> false, Kind.SEND);
    }
  }

  void runUntil(BooleanSupplier done) {
    while (!pending.isEmpty() && !done.getAsBoolean()) {
      runUntil(done, Kind.ORDERED_TASK);
      runUntil(done, Kind.TASK);
      runUntil(done, Kind.SEND);
      runUntil(done, Kind.STALLED_TASK);
    }
  }

  private void runUntil(BooleanSupplier done, Kind kind) {
    while (!done.getAsBoolean()) {
      Optional<Pending> next =
          pending.stream()
              .filter(each -> each.kind() == kind)
              .reduce((earlier, later) -> kind == Kind.TASK ? later : earlier);
      if (next.isEmpty()) {
        return;
      }
      run(next.get());
    }
  }

  private void run(Pending next) {
    machine.spend();
    if (pending.remove(next)) {
      next.completion().run();
    }
  }

  boolean isBusy() {
    return !pending.isEmpty();
  }

  void completeSends() {
    runUntil(() -> false, Kind.SEND);
  }

  void completeTasks() {
    runUntil(() -> false, Kind.ORDERED_TASK);
    runUntil(() -> false, Kind.TASK);
    runUntil(() -> false, Kind.STALLED_TASK);
  }
}
