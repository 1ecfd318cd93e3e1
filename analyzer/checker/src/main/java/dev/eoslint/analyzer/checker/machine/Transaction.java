package dev.eoslint.analyzer.checker.machine;

import dev.eoslint.analyzer.checker.program.AroundAdvice;
import dev.eoslint.analyzer.checker.program.Step;
import dev.eoslint.analyzer.checker.value.Failure;
import dev.eoslint.analyzer.checker.value.Thrown;
import dev.eoslint.analyzer.model.Site;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.UnaryOperator;

/**
 * A simulated Kafka or database transaction. It collects sends, writes and offsets, which become
 * durable together at its commit, or not at all.
 */
final class Transaction {
  final AroundAdvice.Resource resource;
  final String manager;
  final Site begin;
  final List<Runnable> beforeCommit = new ArrayList<>();
  final List<Runnable> afterCommit = new ArrayList<>();

  final List<Visit> visits = new ArrayList<>();

  /** Whether it can no longer commit. */
  boolean doomed;

  /** Whether its own code has asked for the rollback, so that no exception tells of it. */
  boolean cancelled;

  /** How many of the running methods have joined it. */
  int participants;

  /** What a failed commit throws. */
  String commitFailure = "TransactionSystemException";

  private final List<RunEvent> work = new ArrayList<>();
  private final List<UnaryOperator<Durable>> changes = new ArrayList<>();
  private final Map<Integer, Integer> offsets = new TreeMap<>();
  private Site offsetsSent;

  /** {@code seen} is {@code base} with the first {@code applied} changes. */
  private Durable base = Durable.EMPTY;

  private Durable seen = base;
  private int applied;

  Transaction(AroundAdvice.Resource resource, String manager, Site begin) {
    this.resource = resource;
    this.manager = manager;
    this.begin = begin;
    this.offsetsSent = begin;
  }

  void add(Step step, int records, Machine machine) {
    RunEvent.Detail where =
        resource == AroundAdvice.Resource.KAFKA
            ? RunEvent.Detail.IN_KAFKA_TRANSACTION
            : RunEvent.Detail.IN_DATABASE_TRANSACTION;
    machine.log(new RunEvent(RunEvent.Kind.STARTED, step.site(), records, step, where, begin));
    RunEvent.Detail detail = machine.thread.handlers > 0 ? RunEvent.Detail.IN_HANDLER : where;
    work.add(new RunEvent(RunEvent.Kind.DONE, step.site(), records, step, detail, null));
  }

  void add(UnaryOperator<Durable> change) {
    changes.add(change);
  }

  /** Only the code that has begun a transaction can roll it back without an exception. */
  void setRollbackOnly(boolean ofSpring) {
    if (ofSpring && participants > 0) {
      doomed = true;
    } else {
      cancelled = true;
    }
  }

  /** The state of a transaction where a nested one begins. */
  record Savepoint(int work, int changes, int participants, boolean doomed, boolean cancelled) {}

  /** From here on, a mark for rollback is one of the nested transaction. */
  Savepoint setSavepoint() {
    Savepoint savepoint =
        new Savepoint(work.size(), changes.size(), participants, doomed, cancelled);
    participants = 0;
    doomed = false;
    cancelled = false;
    return savepoint;
  }

  /** Ends a nested transaction, and takes back its changes if it is marked for rollback. */
  void release(Savepoint savepoint, Site site, Machine machine) {
    if (doomed || cancelled) {
      rollBack(site, machine);
      work.subList(savepoint.work(), work.size()).clear();
      changes.subList(savepoint.changes(), changes.size()).clear();
      seen = base;
      applied = 0;
    }
    participants = savepoint.participants();
    doomed = savepoint.doomed();
    cancelled = savepoint.cancelled();
  }

  void addOffset(int partition, int offset, Site call) {
    offsets.put(partition, offset);
    offsetsSent = call;
  }

  /** Returns {@code state} as this transaction sees it. */
  Durable over(Durable state) {
    if (!state.equals(base)) {
      base = state;
      seen = state;
      applied = 0;
    }
    while (applied < changes.size()) {
      seen = changes.get(applied++).apply(seen);
    }
    return seen;
  }

  void commit(Site site, Machine machine) {
    int records = records();
    if (resource == AroundAdvice.Resource.DATABASE
        && records != 0
        && machine.strikes(new Fault(Fault.Kind.THROWS, null, records, begin.toString()))) {
      machine.log(RunEvent.Kind.FAILED, site, records);
      rollBack(site, machine);
      throw new Thrown(Failure.of(commitFailure));
    }
    work.forEach(done ->
        machine.log(
            new RunEvent(
                done.kind(), done.site(), done.records(), done.step(), done.detail(), site)));
    machine.durable = over(machine.durable);
    machine.run.visits.addAll(visits);
    offsets.forEach((partition, offset) ->
        machine.commits.moveCommitted(
            partition, offset, offsetsSent, RunEvent.Detail.IN_KAFKA_TRANSACTION));
    machine.snapshot();
    machine.startSection();
    List.copyOf(afterCommit).forEach(Runnable::run);
  }

  void rollBack(Site site, Machine machine) {
    RunEvent.Detail where =
        resource == AroundAdvice.Resource.KAFKA
            ? RunEvent.Detail.IN_KAFKA_TRANSACTION
            : RunEvent.Detail.IN_DATABASE_TRANSACTION;
    machine.log(new RunEvent(RunEvent.Kind.ABORTED, site, records(), null, where, begin));
  }

  /** Returns the set of the records that it has work for. */
  int records() {
    int records = 0;
    for (RunEvent each : work) {
      records |= each.records();
    }
    return records;
  }
}
