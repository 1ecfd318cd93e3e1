package dev.eoslint.analyzer.checker.machine;

import dev.eoslint.analyzer.checker.library.LibraryCall;
import dev.eoslint.analyzer.checker.library.Values;
import dev.eoslint.analyzer.checker.program.AroundAdvice;
import dev.eoslint.analyzer.checker.program.Container;
import dev.eoslint.analyzer.checker.program.Container.Commit;
import dev.eoslint.analyzer.checker.program.Routine;
import dev.eoslint.analyzer.checker.program.Step;
import dev.eoslint.analyzer.checker.value.Aggregate;
import dev.eoslint.analyzer.checker.value.Data;
import dev.eoslint.analyzer.checker.value.Failure;
import dev.eoslint.analyzer.checker.value.PendingResult;
import dev.eoslint.analyzer.checker.value.Thrown;
import dev.eoslint.analyzer.checker.value.Val;
import dev.eoslint.analyzer.checker.value.Val.Rec;
import dev.eoslint.analyzer.knowledge.library.Exceptions;
import dev.eoslint.analyzer.model.Site;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Simulates the framework that calls a pipeline's code, such as Spring Kafka's listener container.
 * It delivers records, commits their offsets, and retries or skips a failed record, as the {@link
 * Container} describes.
 */
final class ContainerModel {
  /** A passing fault is over after one retry, so a record that fails three times always fails. */
  private static final int ATTEMPTS = 3;

  private static final String BATCH_FAILURE = "BatchListenerFailedException";

  private final Machine machine;
  private final List<Supplier<Val>> punctuators = new ArrayList<>();
  private final Map<Integer, Integer> attempts = new HashMap<>();
  private final Map<Site, Integer> queued = new LinkedHashMap<>();
  private int acknowledged;
  private boolean rejected;
  private boolean seeksBack;

  /** The records before the index of a {@code nack} in a transaction, by that call. */
  private Map<Site, Integer> beforeNack = Map.of();

  private PendingResult response = new PendingResult();
  private List<Rec> current = List.of();

  /** The records that are not delivered again although their call has failed. */
  private int settled;

  /** The creation of the exception that names the failed record of the current batch. */
  private Optional<LibraryCall> batchFailure = Optional.empty();

  /**
   * The transaction in which an error handler retries a batch. Source: {@code
   * FallbackBatchErrorHandler}.
   */
  private Optional<Transaction> retriedIn = Optional.empty();

  ContainerModel(Machine machine) {
    this.machine = machine;
  }

  void punctuate(Supplier<Val> punctuator) {
    punctuators.add(punctuator);
  }

  /** Returns whether the current records have failed before in this run. */
  boolean isRetrying() {
    return attempts.containsKey(ConsumerModel.setOf(current));
  }

  /** Returns whether one of these records is acknowledged; none stand for the current ones. */
  boolean hasAcknowledged(int records) {
    return acknowledged != 0
        && (acknowledged & (records == 0 ? ConsumerModel.setOf(current) : records)) != 0;
  }

  void noteException(LibraryCall creation) {
    if (creation.type().endsWith(BATCH_FAILURE)) {
      batchFailure = Optional.of(creation);
    }
  }

  void drive(Container container) {
    if (container.task().isPresent()) {
      new WorkerModel(machine, container.site(), container.task().get()).drive();
    }
    List<Routine> roots = machine.program.code().roots();
    roots
        .subList(0, roots.size() - 1)
        .forEach(init -> machine.routines.enter(init, Data.named("this"), List.of()));
    while (true) {
      List<Rec> poll = machine.consumer.fetch(container.site());
      commitQueued(container);
      List<List<Rec>> calls =
          container.batch() && !poll.isEmpty()
              ? List.of(poll)
              : poll.stream().map(List::of).toList();
      for (int index = 0; index < calls.size(); index++) {
        if (!deliver(calls.get(index), container, roots.get(roots.size() - 1))) {
          rewind(
              calls.subList(index, calls.size()).stream().flatMap(List::stream).toList(),
              container);
          break;
        }
      }
      commitQueued(container);
      // A punctuator works for a record only if it takes that record's data from memory.
      machine.thread = new SimulatedThread(null, 0);
      punctuators.forEach(
          punctuator -> machine.scheduler.spawn(container.site(), true, () -> watch(punctuator)));
    }
  }

  private Val watch(Supplier<Val> punctuator) {
    int before = machine.run.events.size();
    Val result = punctuator.get();
    machine.run.events.stream()
        .skip(before)
        .filter(event -> event.kind() == RunEvent.Kind.HANDLED && event.records() == 0)
        .findFirst()
        .ifPresent(handled -> machine.doubt(handled.site(), Run.Doubt.STORED_WORK_FAILS));
    return result;
  }

  private void rewind(List<Rec> records, Container container) {
    records.stream()
        .filter(record -> (settled & 1 << record.index()) == 0)
        .sorted(Comparator.comparingInt(Rec::offset).reversed())
        .forEach(record ->
            machine.positions.seek(
                record.partition(),
                record.offset(),
                container.site(),
                RunEvent.Detail.BY_CONTAINER));
  }

  /** Returns whether the container moves on to the next record. */
  private boolean deliver(List<Rec> records, Container container, Routine listener) {
    int set = ConsumerModel.setOf(records);
    machine.consumer.delivers(records, listener.site());
    SimulatedThread thread = new SimulatedThread(null, container.batch() ? 0 : set);
    machine.thread = thread;
    Transaction transaction =
        retriedIn.orElseGet(
            () -> new Transaction(AroundAdvice.Resource.KAFKA, "", container.site()));
    retriedIn = Optional.empty();
    if (container.transactional()) {
      thread.transactions.add(transaction);
    }
    if (container.commit() == Commit.BEFORE_CALL
        || (container.commit() == Commit.AT_ANY_TIME
            && machine.decisions.decide(
                Data.at(container.site()).with(Data.LOAD), container.site(), false))) {
      commit(set, container.site(), RunEvent.Detail.BY_CONTAINER);
    }
    rejected = false;
    seeksBack = false;
    beforeNack = Map.of();
    response = new PendingResult();
    current = records;
    batchFailure = Optional.empty();
    boolean returned = false;
    try {
      Val result =
          machine.routines.enter(
              listener,
              Data.named("this"),
              listener.parameters().stream()
                  .map(name -> argument(name, records, container))
                  .toList());
      machine.run.results.put(set, Data.of("result", result));
      returned = true;
      Val awaited = container.signature().response().isPresent() ? response : result;
      Val outcome = container.awaitsResult() ? Values.await(awaited, machine.host) : result;
      if (container.commit() == Commit.CALLER
          && !outcome.equals(awaited)
          && !outcome.equals(Val.NULL)) {
        machine.run.replies.put(set, Data.of("reply", outcome));
      }
      returned = false;
      passOn(outcome, set, container);
      if (seeksBack) {
        endAfterNack(container, transaction);
        countRedelivery(set);
        return false;
      } else if (rejected) {
        throw new Thrown(Failure.of(Exceptions.UNCHECKED));
      }
      finish(set, container, transaction);
      return true;
    } catch (Thrown thrown) {
      Optional<Site> drop = container.failure().dropsFailedResult();
      if (returned && drop.isPresent()) {
        giveUp(set, drop.get(), Container.Outcome.SKIPPED);
        return true;
      }
      List<Failure> causes = causes(thrown.failure());
      int failed = commitBeforeIndex(causes, container).orElse(set);
      return fail(failed, causes, container, transaction) && failed == set;
    } finally {
      if (machine.heap.remembers()) {
        machine.run.traits.add(Run.Trait.REMEMBERS);
      }
    }
  }

  /**
   * A {@code nack} is no failure: the transaction commits, with all its sends and with the offsets
   * before the index. Source: {@code KafkaMessageListenerContainer.invokeBatchOnMessage}.
   */
  private void endAfterNack(Container container, Transaction transaction) {
    if (container.transactional()) {
      beforeNack.forEach((site, before) -> commit(before, site, RunEvent.Detail.NONE));
      machine.routines.proxies().end(transaction, container.site());
      beforeNack.values().forEach(before -> settled |= before);
    }
  }

  private void countRedelivery(int set) {
    machine.run.traits.add(Run.Trait.LISTENER_THREW);
    machine.thread = new SimulatedThread(null, 0);
    if (attempts.merge(set, 1, Integer::sum) >= ATTEMPTS) {
      throw new Halt(Run.End.STUCK);
    }
  }

  private Val argument(String parameter, List<Rec> records, Container container) {
    if (container.signature().response().filter(parameter::equals).isPresent()) {
      return response;
    }
    Container.Header header = container.signature().parameters().get(parameter);
    List<Val> values =
        records.stream().map(record -> header == null ? record : valueOf(header, record)).toList();
    return container.batch() ? Values.list(values) : values.get(0);
  }

  private static Val valueOf(Container.Header header, Rec record) {
    return switch (header) {
      case TOPIC -> Data.named("topic");
      case PARTITION -> new Val.Partition(record.partition());
      case OFFSET -> new Val.Offset(record.offset());
    };
  }

  /** For no result, an empty one or a refusal, nothing is passed on. */
  private void passOn(Val result, int records, Container container) {
    machine.buffers.flushSends();
    Step output = container.signature().output();
    if (output != null
        && !result.equals(Val.NULL)
        && !result.equals(Val.FALSE)
        && !(result instanceof Aggregate all && all.elements().isEmpty())) {
      machine.run.reached.add(output);
      if (output.action() instanceof Step.Send send && send.binding() == Step.Binding.THREAD) {
        // The transaction of a topology aborts in a rebalance, and the process goes on.
        machine.mayThrow(Fault.Kind.THROWS, output, records, List.of(Exceptions.KAFKA));
      }
      Output.note(output, List.of(result), machine);
      machine.done(output, records, false);
    }
  }

  private void finish(int set, Container container, Transaction transaction) {
    if (container.commit() == Commit.ON_RETURN
        || container.commit() == Commit.AT_ANY_TIME
        || container.commit() == Commit.CALLER) {
      commit(set, container.site(), RunEvent.Detail.BY_CONTAINER);
    } else if (container.commit() == Commit.SCHEDULE
        && attempts.merge(-set, 1, Integer::sum) == 1) {
      // The next run of a job repeats whatever it still finds, so nothing is given up before it.
      machine.scheduler.runUntil(() -> false);
      rewind(machine.scenario.input().among(set), container);
    } else if (container.commit() == Commit.SCHEDULE) {
      machine.scheduler.runUntil(() -> false);
      commit(set, container.site(), RunEvent.Detail.BY_CONTAINER);
    }
    if (container.transactional()) {
      machine.routines.proxies().end(transaction, container.site());
    }
  }

  private static List<Failure> causes(Failure thrown) {
    List<Failure> chain = new ArrayList<>();
    for (Val next = thrown; next instanceof Failure failure; next = failure.cause()) {
      chain.add(failure);
    }
    return chain;
  }

  /**
   * Commits the records before the one that the exception names, and returns that one. Source:
   * {@code FailedBatchProcessor}, which retries the whole batch if the index is out of range.
   */
  private Optional<Integer> commitBeforeIndex(List<Failure> causes, Container container) {
    if (!container.failure().readsIndex()
        || causes.stream().noneMatch(cause -> cause.is(BATCH_FAILURE))) {
      return Optional.empty();
    }
    Site site = batchFailure.map(call -> call.op().site()).orElse(container.site());
    Optional<Long> index =
        batchFailure.flatMap(call -> indexOf(call.argument(call.arguments().size() - 1)));
    if (index.isEmpty() || container.transactional()) {
      machine.doubt(site, Run.Doubt.UNKNOWN_INDEX);
      return Optional.empty();
    } else if (index.get() < 0 || index.get() >= current.size()) {
      return Optional.empty();
    }
    int before = firstOfBatch(index.get());
    settled |= before;
    acknowledged |= before;
    commit(before, site, RunEvent.Detail.NONE);
    return Optional.of(firstOfBatch(index.get() + 1) & ~before);
  }

  private Optional<Long> indexOf(Val position) {
    if (position instanceof Rec record) {
      return Optional.of((long) current.indexOf(record));
    }
    return position instanceof Val.Num index ? Optional.of(index.value()) : Optional.empty();
  }

  private int firstOfBatch(long count) {
    return ConsumerModel.setOf(
        current.subList(0, (int) Math.max(0, Math.min(current.size(), count))));
  }

  /**
   * The first exception with another answer than the default decides. The container has wrapped the
   * listener's in an unchecked one. Source: {@code BinaryExceptionClassifier}.
   */
  private static boolean retries(Container.Classifier classifier, List<Failure> causes) {
    boolean listed =
        Stream.concat(Stream.of(Failure.of(Exceptions.UNCHECKED)), causes.stream())
            .anyMatch(cause -> classifier.retries(cause.types()) != classifier.byDefault());
    return listed != classifier.byDefault();
  }

  private Container.Failure handlerOf(List<Failure> causes, Container.Failure usual) {
    return usual
        .classifier()
        .filter(classifier -> !rejected && !retries(classifier, causes))
        .map(classifier ->
            new Container.Failure(
                classifier.site(), false, classifier.outcome(), usual.insideTransaction()))
        .orElse(usual);
  }

  private boolean fail(
      int set, List<Failure> causes, Container container, Transaction transaction) {
    Container.Failure failure = handlerOf(causes, container.failure());
    machine.run.traits.add(Run.Trait.LISTENER_THREW);
    boolean exhausted =
        attempts.merge(set, 1, Integer::sum)
            >= (failure.retries() || failure.outcome() == Container.Outcome.REDELIVERED
                ? ATTEMPTS
                : 1);
    boolean givesUp = exhausted && failure.outcome() != Container.Outcome.REDELIVERED;
    if (container.transactional()
        && givesUp
        && failure.insideTransaction()
        && !transaction.doomed) {
      machine.log(RunEvent.Kind.CAUGHT, failure.site(), set, RunEvent.Detail.IN_KAFKA_TRANSACTION);
      transaction.commit(failure.site(), machine);
    } else if (container.transactional()
        && container.batch()
        && failure.insideTransaction()
        && !transaction.doomed) {
      retriedIn = Optional.of(transaction);
    } else if (container.transactional()) {
      transaction.rollBack(container.site(), machine);
    }
    machine.thread = new SimulatedThread(null, 0);
    if (exhausted && !givesUp) {
      throw new Halt(Run.End.STUCK);
    } else if (!givesUp || transaction.doomed) {
      return false;
    }
    giveUp(set, failure.site(), failure.outcome());
    if (set != ConsumerModel.setOf(current)) {
      settled |= set;
    }
    return true;
  }

  private void giveUp(int set, Site site, Container.Outcome outcome) {
    machine.thread = new SimulatedThread(null, 0);
    machine.log(RunEvent.Kind.CAUGHT, site, set, RunEvent.Detail.BY_CONTAINER);
    machine.log(
        outcome == Container.Outcome.SET_ASIDE ? RunEvent.Kind.SET_ASIDE : RunEvent.Kind.HANDLED,
        site,
        set,
        RunEvent.Detail.BY_CONTAINER);
    acknowledged |= set;
    commit(set, site, RunEvent.Detail.BY_CONTAINER);
  }

  void answer(Step.Client answer, Step step, LibraryCall call) {
    Optional<Container> container = machine.program.container();
    int set = call.derived().records() == 0 ? machine.thread.records : call.derived().records();
    if (answer != Step.Client.ACKNOWLEDGE) {
      if (call.argument(0) instanceof Val.Num index
          && container.filter(Container::batch).isPresent()) {
        // nack(index, sleep) commits the records before that index.
        int before = firstOfBatch(index.value());
        if (container.get().transactional()) {
          beforeNack = Map.of(step.site(), before);
        } else {
          settled |= before;
          queued.merge(step.site(), before, (a, b) -> a | b);
        }
      } else if (answer == Step.Client.REDELIVER && call.arguments().size() == 2) {
        machine.doubt(step.site(), Run.Doubt.UNKNOWN_INDEX);
      }
      rejected = true;
      seeksBack =
          answer == Step.Client.REDELIVER
              && container.filter(it -> honorsNack(it, call)).isPresent();
      acknowledged &= ~set;
    } else if (container.isPresent()
        && (container.get().commit() == Commit.IMMEDIATELY
            || container.get().commit() == Commit.ON_ACKNOWLEDGMENT)) {
      if (container.get().batch()) {
        set = acknowledgedPart(call, step.site()).orElse(set);
      }
      acknowledged |= set;
      queued.merge(step.site(), set, (a, b) -> a | b);
      if (container.get().commit() == Commit.IMMEDIATELY || machine.thread.start != null) {
        commitQueued(container.get());
      }
    }
  }

  /**
   * Spring's {@code nack} throws on another thread, with {@code asyncAcks}, and in the overload for
   * the other kind of listener. Source: {@code KafkaMessageListenerContainer}.
   */
  private boolean honorsNack(Container container, LibraryCall nack) {
    return machine.thread.start == null
        && !container.ordersAcknowledgments()
        && container.batch() == (nack.arguments().size() == 2);
  }

  /** Returns the records up to and including the index of {@code acknowledge(index)}. */
  private Optional<Integer> acknowledgedPart(LibraryCall call, Site site) {
    if (!call.method().equals("acknowledge") || call.arguments().size() != 1) {
      return Optional.empty();
    } else if (call.argument(0) instanceof Val.Num index) {
      return Optional.of(firstOfBatch(index.value() + 1));
    }
    machine.doubt(site, Run.Doubt.UNKNOWN_INDEX);
    return Optional.empty();
  }

  private void commitQueued(Container container) {
    queued.forEach((site, set) ->
        commit(container.ordersAcknowledgments() ? gapless() : set, site, RunEvent.Detail.NONE));
    queued.clear();
  }

  /** Returns the acknowledged records before which all of their partition are acknowledged. */
  private int gapless() {
    Input input = machine.scenario.input();
    int settled = acknowledged | machine.commits.passed();
    return ConsumerModel.setOf(
        input.among(acknowledged).stream()
            .filter(each -> (input.before(each.partition(), each.offset()) & ~settled) == 0)
            .toList());
  }

  private void commit(int set, Site site, RunEvent.Detail how) {
    Optional<Transaction> open =
        machine.thread.transactions.stream()
            .filter(each -> each.resource == AroundAdvice.Resource.KAFKA)
            .findFirst()
            .filter(any -> machine.program.container().orElseThrow().transactional());
    for (Rec record : machine.scenario.input().among(set)) {
      if (open.isPresent()) {
        open.get().addOffset(record.partition(), record.offset() + 1, site);
      } else if (record.offset() >= machine.durable.committed().get(record.partition())) {
        machine.commits.moveCommitted(record.partition(), record.offset() + 1, site, how);
      }
    }
    machine.snapshot();
  }
}
