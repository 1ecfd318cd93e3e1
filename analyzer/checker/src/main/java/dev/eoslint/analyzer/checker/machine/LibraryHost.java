package dev.eoslint.analyzer.checker.machine;

import dev.eoslint.analyzer.checker.library.Host;
import dev.eoslint.analyzer.checker.program.Container;
import dev.eoslint.analyzer.checker.program.Op;
import dev.eoslint.analyzer.checker.program.Routine;
import dev.eoslint.analyzer.checker.value.Aggregate;
import dev.eoslint.analyzer.checker.value.Data;
import dev.eoslint.analyzer.checker.value.PendingResult;
import dev.eoslint.analyzer.checker.value.Val;
import dev.eoslint.analyzer.knowledge.library.LibraryMethod;
import dev.eoslint.analyzer.knowledge.names.Guess;
import dev.eoslint.analyzer.model.Site;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * Implements {@link Host} on top of the {@link Machine}, so that library models can call the
 * program's lambdas, decide conditions, and start or await tasks.
 */
record LibraryHost(Machine machine) implements Host {
  @Override
  public Val apply(Val function, List<Val> arguments, Op.Call call) {
    if (function instanceof Closure closure) {
      return LibraryMethod.FOR_EACH.has(call.method()) || call.method().equals("ifPresent")
          ? machine.routines.callPlainly(closure, arguments)
          : machine.routines.call(closure, arguments);
    } else if (function instanceof Decorated decorated) {
      return decorated.code().apply(arguments, call);
    }
    List<Routine> known = callbacksOf(function, call);
    return known.isEmpty()
        ? Data.of("apply", arguments)
        : machine.routines.enter(known.get(0), function, arguments);
  }

  private static List<Routine> callbacksOf(Val object, Op.Call call) {
    return call.callbacks().stream()
        .filter(each -> !(object instanceof Instance known) || known.types.contains(each.owner()))
        .toList();
  }

  @Override
  public Optional<Val> applyMethod(Val object, String name, List<Val> arguments, Op.Call call) {
    return callbacksOf(object, call).stream()
        .filter(each -> each.name().equals(name))
        .findFirst()
        .map(method -> machine.routines.enter(method, object, arguments));
  }

  @Override
  public boolean isFunction(Val value) {
    return value instanceof Closure
        || value instanceof Decorated
        || (value instanceof Instance object
            && object.types.stream().anyMatch(Guess.FUNCTION_SUPERTYPE::matches));
  }

  @Override
  public boolean decide(Val condition, Site site, boolean usual) {
    return machine.decisions.decide(condition, site, usual);
  }

  @Override
  public Val operate(String operator, Val left, Val right, Site site) {
    return Operators.apply(operator, left, right, site);
  }

  @Override
  public Val forElement(Val element, Supplier<Val> code) {
    int start = machine.run.events.size();
    Val result = machine.rounds.forElement(element, code);
    machine.rounds.noteGoesOn(element, start);
    return result;
  }

  @Override
  public List<Val> elements(Val collection) {
    if (collection instanceof Aggregate aggregate) {
      return aggregate.elements();
    }
    Data all = collection instanceof Data data ? data : Data.of("", collection);
    if (all.is(Data.ANSWER)) {
      return machine.decisions.decide(all, machine.consumer.lastPoll(), true)
          ? List.of(all)
          : List.of();
    } else if (Integer.bitCount(all.records()) > 1) {
      // What unseen code has made of several records is taken to hold an element for each.
      return machine.scenario.input().among(all.records()).stream()
          .<Val>map(record -> Data.of("element", all).withRecords(1 << record.index()))
          .toList();
    }
    return List.of(
        Data.of("element", all)
            .withFields(all.records() == 0 ? all.fields() : all.fields() | Data.ELEMENT));
  }

  @Override
  public void stores(Aggregate collection, Val element, Op.Call call) {
    int records = Data.of("", element).records();
    if (records != 0) {
      machine.heap.noteStored(element, call.site());
      machine.log(
          RunEvent.Kind.HELD,
          call.site(),
          records,
          machine.heap.isDrained(collection) ? RunEvent.Detail.DRAINED : RunEvent.Detail.NONE);
    }
  }

  @Override
  public void finds(Val key, Op.Call call) {
    Site site = call.site();
    int records = Data.of("", key).records();
    Site mark = machine.heap.storedAt(key).orElse(site);
    machine.log(new RunEvent(RunEvent.Kind.FOUND, site, records, null, RunEvent.Detail.NONE, mark));
  }

  @Override
  public void misses(Val key, Site removal, Op.Call call) {
    int records = Data.of("", key).records();
    machine.log(
        new RunEvent(
            RunEvent.Kind.FOUND, call.site(), records, null, RunEvent.Detail.REMOVED, removal));
  }

  @Override
  public void handled(Op.Call call) {
    machine.log(RunEvent.Kind.CAUGHT, call.site(), machine.thread.records);
    machine.log(RunEvent.Kind.HANDLED, call.site(), machine.thread.records);
  }

  @Override
  public PendingResult defer(Op.Call call, Supplier<Val> task) {
    return machine.scheduler.defer(call.site(), task);
  }

  @Override
  public PendingResult spawn(Op.Call call, boolean ordered, Supplier<Val> task) {
    return machine.scheduler.spawn(call.site(), ordered, task);
  }

  @Override
  public void await(PendingResult promise) {
    machine.scheduler.await(promise);
  }

  @Override
  public void awaitUntil(BooleanSupplier done) {
    machine.scheduler.runUntil(done);
  }

  @Override
  public boolean timesOut(Op.Call call) {
    int records = machine.thread.records;
    boolean strikes =
        machine.scheduler.isBusy()
            && machine.strikes(
                new Fault(Fault.Kind.TIMES_OUT, null, records, call.site().toString()));
    if (strikes) {
      machine.log(RunEvent.Kind.TIMED_OUT, call.site(), records);
    }
    return strikes;
  }

  @Override
  public Val limit(Val limit, Site site) {
    return machine.decisions.limit(limit, site);
  }

  @Override
  public void awaitTasks() {
    machine.scheduler.completeTasks();
  }

  @Override
  public void sleeps(long millis) {
    machine.run.sleptMillis += millis;
  }

  @Override
  public boolean oneStandsForMany() {
    return machine
        .program
        .container()
        .map(Container::commit)
        .filter(it -> it == Container.Commit.CALLER || it == Container.Commit.SCHEDULE)
        .isPresent();
  }

  @Override
  public void doubts(Op.Call call) {
    machine.doubt(call.site(), Run.Doubt.UNKNOWN_CALL);
  }

  @Override
  public void guessesRetry() {
    machine.run.traits.add(Run.Trait.GUESSES_RETRY);
  }
}
