package dev.eoslint.analyzer.checker;

import static dev.eoslint.analyzer.checker.History.is;
import static dev.eoslint.analyzer.checker.History.with;

import dev.eoslint.analyzer.checker.Violation.Cause;
import dev.eoslint.analyzer.checker.machine.RunEvent;
import dev.eoslint.analyzer.checker.machine.RunEvent.Detail;
import dev.eoslint.analyzer.checker.machine.RunEvent.Kind;
import dev.eoslint.analyzer.checker.program.Step;
import dev.eoslint.analyzer.model.Site;
import java.util.HashSet;
import java.util.List;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Selects, from all events of a run that loses or repeats work, the few that a reader needs to see
 * why, such as the delivery, the failure and the offset commit. {@link Narrative} words them as the
 * counterexample.
 */
final class CounterexampleEvents {
  /** Without a failure, these lose work only if the process stops before it is finished. */
  private static final Set<Cause> UNFINISHED =
      Set.of(
          Cause.EARLY_COMMIT,
          Cause.COMMIT_IN_DATABASE_TRANSACTION,
          Cause.UNCONFIRMED_SEND,
          Cause.HAND_OFF,
          Cause.OUT_OF_ORDER,
          Cause.BUFFERED);

  private final Harm harm;
  private final History history;
  private final int record;
  private final int size;
  private final NavigableSet<Integer> picked = new TreeSet<>();

  private CounterexampleEvents(Harm harm) {
    this.harm = harm;
    this.history = harm.history();
    this.record = harm.record();
    this.size = history.events().size();
  }

  /**
   * Returns the events that lead to a loss, in order.
   *
   * @param wholeRun the whole run, as it goes on if the process does not stop
   */
  static List<RunEvent> ofLoss(Harm harm, History wholeRun) {
    CounterexampleEvents selected = new CounterexampleEvents(harm);
    selected.loss(wholeRun);
    return selected.events();
  }

  /**
   * Returns the events that lead to a repetition, in order and without the repetition itself.
   *
   * @param due how often the step happens without faults
   */
  static List<RunEvent> ofRepetition(Harm harm, int due) {
    CounterexampleEvents selected = new CounterexampleEvents(harm);
    selected.repetition(due);
    return selected.events();
  }

  private List<RunEvent> events() {
    return picked.stream().map(history::at).toList();
  }

  private void pick(int index) {
    if (index >= 0) {
      picked.add(index);
    }
  }

  private void loss(History wholeRun) {
    int passed = history.last(0, size, is(Kind.PASSED, record));
    int end = passed < 0 ? size : passed;
    int arrival = history.first(0, end, is(Kind.DELIVERED, record));
    int delivered = history.last(0, end, is(Kind.DELIVERED, record));
    pick(arrival);
    switch (harm.blame().cause()) {
      case MARKED_EARLY -> markedEarly(arrival, delivered, end);
      case SHARED_KEY -> sharedKey(delivered, end);
      case INVERTED_CHECK -> pick(history.last(0, size, is(Kind.DONE, record)));
      case HANDLED_IN_TRANSACTION -> partialOutput(arrival);
      default -> {
        unfinishedWork(delivered, end);
        faults(delivered, end);
        handler(delivered, end);
        rollback(delivered, end);
        if (passed < 0) {
          resumption();
        } else {
          commit(passed, wholeRun);
        }
      }
    }
  }

  private void commit(int passed, History wholeRun) {
    int crash = history.next(passed, is(Kind.CRASHED));
    pick(passed);
    // Work that is still under way at the commit can fail after it.
    if (!has(is(Kind.FAILED, record)) && UNFINISHED.contains(harm.blame().cause())) {
      pick(history.first(passed, crash, is(Kind.FAILED, record)));
    }
    if (crash < size && needsCrash(crash, wholeRun)) {
      pick(crash);
    }
  }

  /** Code that stores its own offsets passes a record by its seek after a restart. */
  private void resumption() {
    int crash = history.next(0, is(Kind.CRASHED));
    int sought = history.first(crash, size, is(Kind.SOUGHT, record));
    if (sought >= 0) {
      stop(0, sought);
      pick(sought);
    }
  }

  private void markedEarly(int arrival, int delivered, int end) {
    int found = history.first(delivered, end, is(Kind.FOUND, record));
    if (found < 0) {
      // The cause was found in the run without the crash, and the check comes later there.
      faults(arrival, end);
      return;
    }
    int mark = markOf(found, record);
    int interrupted = mark < 0 ? arrival : mark;
    int again = history.first(interrupted + 1, found, is(Kind.DELIVERED, record));
    int until = again < 0 ? found : again;
    pick(mark);
    faults(arrival, until);
    stop(interrupted, until);
    if (picked.higher(interrupted) == null) {
      faults(until, found);
      stop(until, found);
    }
    pick(delivered);
    pick(found);
  }

  /** Returns the write that a check finds, or else the last one that it may find. */
  private int markOf(int found, int records) {
    Site write = history.at(found).other();
    if (write != null) {
      int done =
          history.first(0, found, is(Kind.DONE, records).or(is(Kind.HELD, records)).and(at(write)));
      return done >= 0 ? done : history.first(0, found, is(Kind.STARTED, records).and(at(write)));
    }
    int again = history.last(0, found, is(Kind.DELIVERED, record));
    return history.last(
        0,
        again,
        is(Kind.DONE, records)
            .and(event -> event.step() != null && event.step().action() instanceof Step.Access));
  }

  private void sharedKey(int delivered, int end) {
    int found = history.first(delivered, end, is(Kind.FOUND, record).and(at(harm.blame().site())));
    if (found >= 0 && history.at(found).detail() == Detail.BY_OTHER_RECORD) {
      pick(markOf(found, ~record));
      pick(found);
    } else {
      pick(history.last(0, size, is(Kind.KEY_SHARED, record)));
    }
  }

  private void partialOutput(int arrival) {
    int handled =
        history.first(
            arrival, size, is(Kind.CAUGHT, record).and(with(Detail.IN_KAFKA_TRANSACTION)));
    pick(history.last(arrival, handled, is(Kind.STARTED, record, harm.step())));
    faults(history.last(arrival, handled, is(Kind.DELIVERED, record)), handled);
    pick(handled);
  }

  /** Picks where the work is begun, put off or skipped, if that is what the commit overtakes. */
  private void unfinishedWork(int delivered, int end) {
    Predicate<RunEvent> blamed = at(harm.blame().site());
    switch (harm.blame().cause()) {
      case BUFFERED -> pick(history.last(delivered, end, is(Kind.HELD, record).and(blamed)));
      case HAND_OFF, OUT_OF_ORDER -> {
        int task = history.last(delivered, end, is(Kind.SPAWNED).and(blamed));
        pick(task < 0 ? history.last(delivered, end, is(Kind.SPAWNED, record)) : task);
      }
      case REFUSED -> pick(history.first(delivered, end, is(Kind.REFUSED, record)));
      case UNPROCESSED ->
          pick(history.first(delivered, end, is(Kind.LEFT).and(at(harm.blame().other()))));
      case UNCONFIRMED_SEND, EARLY_COMMIT, COMMIT_IN_DATABASE_TRANSACTION -> {
        if (history.first(delivered, end, is(Kind.FAILED, record, harm.step())) < 0) {
          pick(history.last(delivered, end, is(Kind.STARTED, record, harm.step())));
        }
      }
      default -> {}
    }
  }

  /** Picks each call that fails, once. One for another record counts if none fails for this one. */
  private void faults(int from, int to) {
    Predicate<RunEvent> own =
        is(Kind.FAILED).and(event -> event.records() == 0 || event.concerns(record));
    Predicate<RunEvent> fails = history.first(from, to, own) >= 0 ? own : is(Kind.FAILED);
    Set<Site> failed = new HashSet<>();
    for (int index = Math.max(0, from); index < to; index++) {
      if (fails.test(history.at(index)) && failed.add(history.at(index).site())) {
        pick(index);
      }
    }
    for (Kind kind : List.of(Kind.TIMED_OUT, Kind.STOPPED, Kind.REBALANCED)) {
      pick(history.first(from, to, is(kind)));
    }
  }

  /** Of all handlers that a failure passes, picks the one that ends it. */
  private void handler(int delivered, int end) {
    int blamed = history.last(delivered, end, is(Kind.CAUGHT).and(at(harm.blame().site())));
    int failed = firstPicked(is(Kind.FAILED).or(is(Kind.TIMED_OUT)));
    int caught = blamed >= 0 || failed < 0 ? blamed : history.last(failed, end, is(Kind.CAUGHT));
    pick(caught);
    if (caught >= 0) {
      pendingDeadLetter(caught, end);
    }
  }

  /** Picks a send by which the handler would keep the record, if the commit overtakes it. */
  private void pendingDeadLetter(int caught, int end) {
    int handled = history.next(caught, is(Kind.HANDLED).and(at(history.at(caught).site())));
    int sent =
        history.last(
            caught, Math.min(handled, end), is(Kind.STARTED, record).and(with(Detail.NONE)));
    if (sent >= 0
        && history.first(
                sent, end, is(Kind.DONE).or(is(Kind.FAILED)).and(at(history.at(sent).site())))
            < 0) {
      pick(sent);
    }
  }

  /** A rollback matters if it takes back the lost work, or if the consumer goes on past it. */
  private void rollback(int delivered, int end) {
    int aborted = history.last(delivered, end, is(Kind.ABORTED, record));
    int started = history.last(delivered, aborted, is(Kind.STARTED, record, harm.step()));
    if (started >= 0 && !has(is(Kind.FAILED, record, harm.step()))) {
      pick(started);
      pick(aborted);
    }
    if (harm.blame().cause() == Cause.NOT_REWOUND) {
      picked.remove(aborted);
      int blamed = history.last(delivered, end, is(Kind.ABORTED).and(at(harm.blame().site())));
      pick(blamed);
      pick(history.first(blamed, end, is(Kind.DELIVERED)));
    }
  }

  /** A crash is to blame only if the work would have been done, or the record kept, without it. */
  private boolean needsCrash(int crash, History wholeRun) {
    Predicate<RunEvent> saves =
        is(Kind.DONE, record)
            .and(done ->
                harm.step().equals(done.step()) || has(is(Kind.STARTED).and(at(done.site()))))
            .or(is(Kind.SET_ASIDE, record));
    return wholeRun.first(crash, wholeRun.events().size(), saves) >= 0
        || (UNFINISHED.contains(harm.blame().cause()) && !has(is(Kind.FAILED, record)));
  }

  private void repetition(int due) {
    Predicate<RunEvent> done = is(Kind.DONE, record, harm.step());
    int first = history.first(0, size, done);
    int repeated = first;
    for (int count = 0; count < due; count++) {
      repeated = history.next(repeated, done);
    }
    Predicate<RunEvent> started = is(Kind.STARTED, record, harm.step());
    if (history.first(first, repeated, started) < 0 && history.last(0, first, started) >= 0) {
      // Both executions have begun before either takes effect, as in one transaction.
      repeated = history.last(0, first, started);
      int earlier = history.last(0, repeated, started);
      first = earlier < 0 ? first : earlier;
    }
    int arrival = history.last(0, first, is(Kind.DELIVERED, record));
    int again = history.last(arrival + 1, repeated, is(Kind.DELIVERED, record));
    int until = again < 0 ? repeated : again;
    pick(arrival);
    pick(first);
    stop(first, until);
    faults(arrival, until);
    if (has(is(Kind.CRASHED))) {
      dropNeedlessFaults(first);
    } else if (again < 0 || harm.blame().cause() == Cause.RECOMMITTED) {
      pick(history.last(first, until, is(Kind.CAUGHT)));
    }
    if (again < 0 && !has(is(Kind.FAILED, record))) {
      heldTwice(arrival);
    } else if (harm.blame().cause() == Cause.REPLAYED) {
      pick(history.last(arrival, repeated, is(Kind.SOUGHT, record)));
    }
    pick(again);
  }

  /** A buffer that keeps a record across its redelivery holds it twice. */
  private void heldTwice(int again) {
    int arrival = history.last(0, again, is(Kind.DELIVERED, record));
    if (arrival >= 0) {
      pick(arrival);
      pick(history.first(arrival, again, is(Kind.HELD, record)));
      faults(arrival, again);
    }
  }

  /** A crash repeats the step by itself. A failure counts only if the code reacts to it. */
  private void dropNeedlessFaults(int first) {
    picked.removeIf(index ->
        history.at(index).kind() == Kind.FAILED
            && !history.at(index).concerns(record)
            && history.first(index, first, is(Kind.CAUGHT)) < 0);
  }

  /** Picks the crash, or the end of a process that has stopped by itself. */
  private void stop(int from, int to) {
    int crash = history.first(from, to, is(Kind.CRASHED));
    pick(crash > 0 && history.at(crash - 1).kind() == Kind.ENDED ? crash - 1 : crash);
  }

  private int firstPicked(Predicate<RunEvent> test) {
    return picked.stream().filter(index -> test.test(history.at(index))).findFirst().orElse(-1);
  }

  private boolean has(Predicate<RunEvent> test) {
    return firstPicked(test) >= 0;
  }

  private static Predicate<RunEvent> at(@Nullable Site site) {
    return event -> event.site().equals(site);
  }
}
