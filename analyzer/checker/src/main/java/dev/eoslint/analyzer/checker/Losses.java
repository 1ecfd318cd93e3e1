package dev.eoslint.analyzer.checker;

import dev.eoslint.analyzer.checker.Diagnosis.Blame;
import dev.eoslint.analyzer.checker.Violation.Cause;
import dev.eoslint.analyzer.checker.machine.Run;
import dev.eoslint.analyzer.checker.machine.RunEvent;
import dev.eoslint.analyzer.checker.machine.RunEvent.Detail;
import dev.eoslint.analyzer.checker.machine.RunEvent.Kind;
import dev.eoslint.analyzer.checker.machine.Scenario;
import dev.eoslint.analyzer.checker.machine.StoredColumns;
import dev.eoslint.analyzer.checker.program.Step;
import dev.eoslint.analyzer.model.Site;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Decides, for one simulated run, which sends and writes of a record are lost once its offset is
 * committed, and why. Missing work is no loss if the record is kept in another way, as in a
 * dead-letter topic.
 */
final class Losses {
  private static final Set<Cause> ENDED_FAILURES = Set.of(Cause.SWALLOWED, Cause.IGNORED_STATUS);

  private final ScenarioRunner runner;
  private final Scenario scenario;
  private final Run run;
  private final Set<Step> failed;
  private final Map<Step, Optional<Site>> tasks = new HashMap<>();
  private final Map<Integer, Set<Step>> doneWithoutFaults = new HashMap<>();

  Losses(ScenarioRunner runner, Scenario scenario, Run run) {
    this.runner = runner;
    this.scenario = scenario;
    this.run = run;
    this.failed =
        run.events().stream()
            .filter(History.is(Kind.FAILED))
            .map(RunEvent::step)
            .collect(Collectors.toSet());
  }

  /**
   * Returns the steps that are due and missing, and whose place nothing has taken.
   *
   * @param counts how often each step has happened for the record
   */
  List<Step> lostSteps(
      int record, Expectation expected, Map<Step, Integer> counts, History history) {
    List<Step> missing =
        expected.required().stream()
            .filter(
                step -> !counts.containsKey(step) || lacksRound(step, record, expected, history))
            .toList();
    if (missing.isEmpty()) {
      return List.of();
    } else if (isMarkedAsSent(record, missing, history)) {
      return missing.stream().filter(step -> step.action() instanceof Step.Send).toList();
    } else if (isFailureRecorded(record, history)) {
      return List.of();
    }
    List<RunEvent> extra = extraWork(record, expected, history);
    Optional<Step> instead = sentAfterFailure(record, expected, counts, history);
    return missing.stream()
        .filter(step -> !isKept(step, extra, history) && !isSetUp(step, record, expected, history))
        .map(step ->
            instead
                .filter(any -> ENDED_FAILURES.contains(causeOf(step, record, history)))
                .orElse(step))
        .distinct()
        .toList();
  }

  /**
   * Returns whether a relay may answer a failed send by only storing the status of a sent row,
   * which keeps nothing.
   */
  private boolean isMarkedAsSent(int record, List<Step> missing, History history) {
    return runner.isRelay()
        && Integer.bitCount(record) == 1
        && missing.stream()
            .anyMatch(step -> step.action() instanceof Step.Send && failed.contains(step))
        && History.counts(history.events(), record).keySet().stream().filter(Step::isWork).count()
            == 1
        && StoredColumns.mayHaveConstantsOf(
            runner.run(scenario.withoutFaults()).state(),
            run.state(),
            Integer.numberOfTrailingZeros(record));
  }

  /**
   * Returns the send that passes the record on after its work has failed, if nothing waits for it.
   * That send is what is lost: once it is confirmed, the failure loses nothing.
   */
  private Optional<Step> sentAfterFailure(
      int record, Expectation expected, Map<Step, Integer> counts, History history) {
    int passed = history.last(0, history.events().size(), History.is(Kind.PASSED, record));
    int delivered = history.last(0, passed, History.is(Kind.DELIVERED, record));
    int failure = history.first(delivered, passed, History.is(Kind.FAILED, record));
    if (failure < 0) {
      return Optional.empty();
    }
    return history.events().subList(failure, passed).stream()
        .filter(History.is(Kind.STARTED, record))
        .map(RunEvent::step)
        .filter(Objects::nonNull)
        .filter(step -> step.action() instanceof Step.Send && runner.keepsRecord(step))
        .filter(send -> !expected.possible().contains(send))
        .filter(send -> !counts.containsKey(send))
        .filter(send -> causeOf(send, record, history) == Cause.UNCONFIRMED_SEND)
        .findFirst();
  }

  private static Cause causeOf(Step lost, int record, History history) {
    return new Diagnosis(history, lost, record).ofLoss().cause();
  }

  /**
   * Code opens a table or a writer for the first record, and later ones go on without. Outside a
   * sink task, a loop over records that does so is more likely to have forgotten them.
   */
  private boolean isSetUp(Step step, int record, Expectation expected, History history) {
    if (!runner.isTask() && !runner.isRecordListener()) {
      return false;
    }
    List<RunEvent> faultless = runner.run(scenario.withoutFaults()).events();
    Set<Step> done =
        doneWithoutFaults.computeIfAbsent(record, key -> History.counts(faultless, key).keySet());
    if (done.contains(step)
        || (!runner.isTask() && causeOf(step, record, history) != Cause.UNPROCESSED)) {
      return false;
    }
    boolean waits =
        faultless.stream()
            .anyMatch(History.is(Kind.HELD, record).or(History.is(Kind.SPAWNED, record)));
    return expected.counts().keySet().stream()
        .dropWhile(each -> waits && !each.equals(step))
        .anyMatch(done::contains);
  }

  /** A step that runs several times for one record can lose one round and keep the others. */
  private boolean lacksRound(Step step, int record, Expectation expected, History history) {
    int due = expected.counts().getOrDefault(step, 0);
    if (due < 2
        || !failed.contains(step)
        || history.events().stream().noneMatch(History.is(Kind.FAILED, record, step))) {
      return false;
    }
    // Counts cannot be compared if the run without faults was cut off or redelivered the record.
    Run faultless = runner.run(scenario.withoutFaults());
    return faultless.end() != Run.End.STUCK
        && faultless.events().stream().filter(History.is(Kind.DELIVERED, record)).count() == 1
        && History.counts(history.events(), record).getOrDefault(step, 0)
            < Math.min(due, History.counts(faultless.events(), record).getOrDefault(step, 0));
  }

  /**
   * Finds the cause of a loss. Where a crash has only cut the work short, the run without the crash
   * is diagnosed, since it shows the work that the commit did not wait for.
   */
  Blame blameFor(Step step, int record, History history) {
    Blame blame = new Diagnosis(history, step, record).ofLoss();
    if (blame.cause() == Cause.MARKED_EARLY
        && history.events().stream().filter(History.is(Kind.DELIVERED, record)).count() == 1) {
      blame = new Diagnosis(withoutReadsOfOwnRows(history, record), step, record).ofLoss();
    }
    if (blame.cause() == Cause.HAND_OFF) {
      return new Blame(
          blame.cause(),
          tasks.computeIfAbsent(step, this::taskOf).orElse(blame.site()),
          blame.other());
    }
    if (blame.cause() == Cause.MARKED_EARLY
        && failed.contains(step)
        && !History.counts(run.events(), record).containsKey(step)) {
      // Work whose failure is swallowed is lost before any retry gets to the check.
      Blame withoutCrash = new Diagnosis(new History(run.events()), step, record).ofLoss();
      if (withoutCrash.cause() == Cause.SWALLOWED
          || withoutCrash.cause() == Cause.SWALLOWED_IN_TRANSACTION) {
        return withoutCrash;
      }
    }
    boolean cutShort =
        blame.cause().skips()
            || blame.cause() == Cause.BUFFERED
            || blame.cause() == Cause.COMMIT_AFTER_FAILURE;
    return cutShort
            && history.first(0, history.events().size(), History.is(Kind.PASSED, record))
                == new History(run.events())
                    .last(0, run.events().size(), History.is(Kind.PASSED, record))
        ? new Diagnosis(new History(run.events()), step, record).ofLoss()
        : blame;
  }

  /**
   * A record is kept by a dead-letter topic, by a handler that stores or sends it, or by work of
   * the same kind.
   */
  private boolean isKept(Step missing, List<RunEvent> extra, History history) {
    return extra.stream()
        .anyMatch(event ->
            event.kind() == Kind.SET_ASIDE
                || (event.step() != null && replaces(event.step(), missing, event, history)));
  }

  /** Returns what has been done with the record that a run without faults does not do. */
  private static List<RunEvent> extraWork(int record, Expectation expected, History history) {
    return history.events().stream()
        .filter(event ->
            event.concerns(record)
                && (event.kind() == Kind.SET_ASIDE
                    || (event.kind() == Kind.DONE
                        && event.step() != null
                        && !expected.counts().containsKey(event.step()))))
        .toList();
  }

  /** Returns where the task starts that does {@code step}, of all that a record may start. */
  private Optional<Site> taskOf(Step step) {
    List<RunEvent> events = runner.run(runner.scenario(scenario.route())).events();
    return events.stream()
        .filter(event -> event.kind() == Kind.DONE && step.equals(event.step()))
        .map(RunEvent::other)
        .filter(Objects::nonNull)
        .filter(start ->
            events.stream()
                .anyMatch(event -> event.kind() == Kind.SPAWNED && event.site().equals(start)))
        .findFirst();
  }

  /**
   * Returns whether the code has turned the failure into a result, such as a status FAILED, and has
   * sent, stored or returned that in place of the success.
   */
  private boolean isFailureRecorded(int record, History history) {
    int size = history.events().size();
    int failed =
        history.first(
            0,
            size,
            History.is(Kind.FAILED, record)
                .and(event ->
                    event.step() != null
                        && (event.step().action() instanceof Step.Access
                            || event.step().action() instanceof Step.Send)));
    Run faultless = runner.run(runner.scenario(scenario.route()));
    if (run.answersOtherwise(faultless, record)
        && history.first(0, size, History.is(Kind.HANDLED, record)) >= 0) {
      return true;
    }
    return failed >= 0
        && history.first(
                failed,
                history.next(failed, History.is(Kind.DELIVERED, record)),
                History.is(Kind.DONE, record)
                    .and(event ->
                        event.step() != null
                            && !releases(event.step())
                            && event.records() == record
                            && run.differsFrom(faultless, event.step(), record)))
            >= 0;
  }

  private static boolean releases(Step step) {
    return step.action() instanceof Step.Access access
        && access.write() != null
        && access.write().change() == Step.Change.DELETE;
  }

  /** Code behind a catch block belongs to the handler if only a failure leads to it. */
  private boolean continuesHandler(RunEvent done, History history) {
    int record = done.records();
    int finished = history.events().indexOf(done);
    // A send in a transaction takes effect at the commit, after handlers that have not made it.
    int started =
        history.last(
            0,
            finished,
            History.is(Kind.STARTED, record)
                .and(event -> Objects.equals(event.step(), done.step())));
    int end = started < 0 ? finished : started;
    return Integer.bitCount(record) == 1
        && !runner.expect(scenario.routeOf(record)).possible().contains(done.step())
        && history.last(0, end, History.is(Kind.HANDLED, record))
            > history.last(0, end, History.is(Kind.DELIVERED, record));
  }

  /**
   * Returns whether a handler that no failure has led to sends to a topic of the usual output, as
   * one for a duplicate does. That keeps no record for later.
   */
  private boolean onlyAnswersAgain(RunEvent done, History history) {
    int end = history.events().lastIndexOf(done);
    int delivered = history.last(0, end, History.is(Kind.DELIVERED, done.records()));
    return Objects.requireNonNull(done.step()).action() instanceof Step.Send again
        && history.first(delivered, end, History.is(Kind.FAILED)) < 0
        && runner.expect(scenario.routeOf(done.records())).counts().keySet().stream()
            .anyMatch(step ->
                step.action() instanceof Step.Send usual && usual.topic().equals(again.topic()));
  }

  /**
   * Returns whether a retry finds what a delivery stored after it had handled a failure, and makes
   * a send that no success leads to. It finishes the work of that handler.
   */
  private boolean sendsStoredFailure(RunEvent done, History history) {
    int record = done.records();
    int end = history.events().lastIndexOf(done);
    int delivered = history.last(0, end, History.is(Kind.DELIVERED, record));
    int stored =
        history.last(
            0,
            delivered,
            History.is(Kind.DONE, record)
                .and(
                    event -> event.step() != null && event.step().action() instanceof Step.Access));
    return Objects.requireNonNull(done.step()).action() instanceof Step.Send
        && Integer.bitCount(record) == 1
        && stored >= 0
        && history.first(delivered, end, History.is(Kind.FOUND, record)) >= 0
        && history.last(0, stored, History.is(Kind.HANDLED, record))
            > history.last(0, stored, History.is(Kind.DELIVERED, record))
        && !runner.expect(scenario.routeOf(record)).possible().contains(done.step());
  }

  private boolean replaces(Step other, Step missing, RunEvent done, History history) {
    return !releases(other)
        && runner.keepsRecord(other)
        && (((done.detail() == Detail.IN_HANDLER || continuesHandler(done, history))
                && !onlyAnswersAgain(done, history))
            || sendsStoredFailure(done, history)
            || (missing.action() instanceof Step.Send send
                ? other.action() instanceof Step.Send instead
                    && instead.topic().equals(send.topic())
                : other.action().getClass().equals(missing.action().getClass())));
  }

  /**
   * A lookup that finds its row even without a fault, as one for the response does, skips nothing.
   */
  private History withoutReadsOfOwnRows(History history, int record) {
    Set<Site> reads =
        runner.run(scenario.withoutFaults()).events().stream()
            .filter(History.is(Kind.FOUND, record))
            .map(RunEvent::site)
            .collect(Collectors.toSet());
    return new History(
        history.events().stream()
            .filter(event -> event.kind() != Kind.FOUND || !reads.contains(event.site()))
            .toList());
  }
}
