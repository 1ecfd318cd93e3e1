package dev.eoslint.analyzer.checker;

import dev.eoslint.analyzer.checker.Diagnosis.Blame;
import dev.eoslint.analyzer.checker.Violation.Cause;
import dev.eoslint.analyzer.checker.machine.BranchChoices;
import dev.eoslint.analyzer.checker.machine.Fault;
import dev.eoslint.analyzer.checker.machine.Run;
import dev.eoslint.analyzer.checker.machine.RunEvent;
import dev.eoslint.analyzer.checker.machine.Scenario;
import dev.eoslint.analyzer.checker.machine.Visit;
import dev.eoslint.analyzer.checker.program.Step;
import dev.eoslint.analyzer.model.Counterexample;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.model.TargetChoice;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Examines each run that the {@link ModelChecker} tries, and builds the {@link Result} of the
 * search. It keeps one violation for each cause, place and call, with its counterexample, and notes
 * which calls the search has reached, made to fail, or found guarded by a duplicate check.
 */
final class Judge {
  /** These causes arise after the retries have ended, so they never count as exhausted retries. */
  private static final Set<Cause> FINAL_CAUSES =
      Set.of(Cause.NOT_RECOVERED, Cause.DROPPED, Cause.HANDLED_IN_TRANSACTION, Cause.NOT_REWOUND);

  private final ScenarioRunner runner;
  private final Guards guards;
  private final ConditionTrials certainty;
  private final Map<List<Object>, Violation> violations = new LinkedHashMap<>();
  private final Map<Site, Run.Doubt> doubts = new TreeMap<>();
  private final Map<Site, Result.Retries> retries = new TreeMap<>();
  private final Set<Step> reached = new LinkedHashSet<>();
  private final Set<Step> examined = new LinkedHashSet<>();

  /** Work for a record that only another record sets off. It is never due, so never missed. */
  private final Set<Step> deferred = new HashSet<>();

  /** The steps that were made to fail, and whether that was in a run that can show a loss. */
  private final Map<Step, Boolean> failed = new HashMap<>();

  private final Map<Step, Boolean> noticed = new LinkedHashMap<>();
  private final Map<Step, Site> guarded = new LinkedHashMap<>();
  private final Set<Site> skipsMalformed = new TreeSet<>();
  private final Set<Step> standIns = new HashSet<>();
  private final Set<Site> holding = new TreeSet<>();

  private final Map<String, Run.Insert> inserts = new TreeMap<>();
  private final List<BranchChoices> routes = new ArrayList<>();
  private final Set<List<Visit>> visits = new LinkedHashSet<>();
  private final AbortedSends abortedSends = new AbortedSends();
  private boolean commits;
  private boolean complete = true;

  Judge(ScenarioRunner runner) {
    this.runner = runner;
    this.guards = new Guards(runner);
    this.certainty = new ConditionTrials(runner, this::withinBudget);
  }

  Result result() {
    inserts.values().stream()
        .filter(insert -> !insert.ofNewRow())
        .forEach(insert -> doubts.putIfAbsent(insert.site(), Run.Doubt.INSERTS_WHAT_IT_FOUND));
    examined.removeIf(step -> !failed.getOrDefault(step, true));
    examined.removeAll(deferred);
    // A check that lets the first delivery through on any route is not the wrong way round.
    violations
        .values()
        .removeIf(each ->
            each.cause() == Cause.INVERTED_CHECK
                && routes.stream().anyMatch(route -> guards.skipsWorkAfter(each.site(), route)));
    SecondRuns retried = new SecondRuns(runner, routes, reached);
    retried.violations().forEach(this::addUnlessKnown);
    return new Result(
        List.copyOf(violations.values()),
        doubts,
        reached,
        examined,
        noticed,
        guarded,
        commits,
        complete,
        retries,
        skipsMalformed,
        standIns,
        holding,
        retried.open().stream().filter(each -> skipsOf(each.call()).findAny().isEmpty()).toList(),
        refutedChecks(retried),
        List.copyOf(visits),
        abortedSends.neverCommitted());
  }

  /** Returns, for each call that no route has shown a guard of, the checks that let it repeat. */
  private Map<Step, Set<Site>> refutedChecks(SecondRuns retried) {
    return violations.values().stream()
        .filter(each -> each.cause() == Cause.REDELIVERED && each.doubt().isEmpty())
        .map(Violation::step)
        .filter(step -> !guarded.containsKey(step) && !retried.skips(step))
        .distinct()
        .collect(Collectors.toMap(step -> step, guards::passedBefore));
  }

  /**
   * Adds the violation of a retry, unless a run with faults has proven that a check skips its send.
   */
  private void addUnlessKnown(Violation violation) {
    List<Violation> known = skipsOf(violation.step()).toList();
    if (known.stream().allMatch(each -> each.doubt().isPresent())) {
      violations.values().removeAll(known);
      violations.put(List.of(violation.cause(), violation.site(), violation.step()), violation);
    }
  }

  private Stream<Violation> skipsOf(Step send) {
    return violations.values().stream()
        .filter(each ->
            each.cause() == Cause.MARKED_EARLY && each.isOfSend() && each.step().equals(send));
  }

  boolean withinBudget() {
    complete &= !runner.isSpent();
    return !runner.isSpent();
  }

  boolean hasLoss() {
    return violations.values().stream().anyMatch(violation -> violation.cause().loses());
  }

  /** Notes what the run of a route shows without any fault. */
  void faultless(Scenario scenario, Run run) {
    visits.add(run.visits());
    complete &= run.shows(Run.Trait.POLLS);
    // A sender's loss only shows when it returns, so one that sends forever cannot be judged.
    complete &=
        runner.consumes() || run.end() != Run.End.STUCK || run.shows(Run.Trait.LISTENER_THREW);
    commits |= run.passed() != 0;
    routes.add(scenario.route());
    run.events().stream()
        .filter(History.is(RunEvent.Kind.HELD))
        .map(RunEvent::site)
        .forEach(holding::add);
    for (int record = 1; record <= run.passed(); record <<= 1) {
      Expectation expected = runner.expect(scenario.routeOf(record));
      Set<Step> done = History.counts(run.events(), record).keySet();
      done.stream().filter(step -> !expected.possible().contains(step)).forEach(deferred::add);
      if ((run.passed() & record) != 0 && expected.isOnlyPartlyMetBy(done)) {
        run.events().stream()
            .filter(History.is(RunEvent.Kind.REFUSED, record))
            .forEach(refusal -> doubts.putIfAbsent(refusal.site(), Run.Doubt.PART_REFUSED));
      }
    }

    run.inserts().forEach((store, insert) -> inserts.merge(store, insert, Run.Insert::or));
    for (RunEvent event : run.events()) {
      Step step = event.step();
      if (event.kind() == RunEvent.Kind.DONE
          && event.records() != 0
          && step != null
          && step.action() instanceof Step.Access
          && !guarded.containsKey(step)) {
        guards
            .of(step, scenario.routeOf(event.records()))
            .ifPresent(guard -> guarded.put(step, guard.check()));
      }
    }
  }

  void judge(Scenario scenario, Run run) {
    reached.addAll(run.reached());
    abortedSends.note(run.events());
    noteExamined(scenario, run);
    noteReaction(scenario, run);
    run.doubts().forEach(doubts::putIfAbsent);
    run.failedRound()
        .filter(any -> runner.run(scenario.withoutFaults()).shows(Run.Trait.MOVES_POSITION))
        .ifPresent(handler -> doubts.putIfAbsent(handler, Run.Doubt.ROW_LEFT_BEFORE_POSITION));
    if (scenario.faults().stream().anyMatch(fault -> fault.kind() == Fault.Kind.MALFORMED)) {
      run.events().stream()
          .filter(History.is(RunEvent.Kind.HANDLED).and(History.with(RunEvent.Detail.NONE)))
          .map(RunEvent::site)
          .forEach(skipsMalformed::add);
    }
    complete &= run.end() != Run.End.OUT_OF_BUDGET;
    for (Harm harm : runner.harms(scenario).all()) {
      if (checkedFailures(scenario).findAny().isPresent()
          && !isOfCommittedMark(harm, run)
          && !isOfCommittedWrite(harm, scenario, run)) {
        continue;
      }
      Blame blame = refined(harm, scenario, run);
      if (harm.step().action() instanceof Step.Unseen
          && !blame.cause().loses()
          && blame.cause() != Cause.MARKED_LATE) {
        // That a redelivery repeats an unknown call only matters where a check seems to stop it.
        continue;
      }
      if (blame.cause() == Cause.UNCONFIRMED_SEND
          && !runner.expect(scenario.routeOf(harm.record())).possible().contains(harm.step())) {
        standIns.add(harm.step());
      }
      List<Object> key = List.of(blame.cause(), blame.site(), harm.step());
      Violation known = violations.get(key);
      boolean needsNoCrash =
          known != null
              && known.cause() == Cause.MARKED_LATE
              && !known.followsFailure()
              && !blame.other().equals(harm.step().site());
      boolean needsNoGuess =
          known != null
              && !TargetChoice.guessesAmong(known.ofFaults()).isEmpty()
              && TargetChoice.guessesAmong(choicesOfFaults(scenario)).isEmpty();
      if ((known == null
              || needsNoCrash
              || needsNoGuess
              || (mayBeSettled(known, run) && !needsNoFault(harm, scenario)))
          && !tellsCaller(harm, scenario, run)
          && !isLostAnyway(harm, scenario)
          && !bypassesHandler(harm, scenario, run)) {
        Optional<Site> doubt =
            checkedFailures(scenario)
                .filter(step -> step.action() instanceof Step.Throws it && !it.certain())
                .map(Step::site)
                .findFirst()
                .or(() -> certainty.doubtOf(harm, scenario, run));
        if (known == null || doubt.isEmpty()) {
          violations.put(
              key,
              new Violation(
                  blame.cause(),
                  harm.step(),
                  blame.site(),
                  blame.other(),
                  doubt,
                  tell(harm, blame, scenario, run),
                  isOfCommittedMark(harm, run) ? run.checkedCommit() : Optional.empty(),
                  choicesOfFaults(scenario)));
        }
      }
    }
  }

  private static List<TargetChoice> choicesOfFaults(Scenario scenario) {
    return scenario.faults().stream()
        .map(Fault::step)
        .filter(Objects::nonNull)
        .flatMap(step -> TargetChoice.along(step.path()).stream())
        .toList();
  }

  /** Returns the steps of a scenario that only fail to show what their exception commits. */
  private static Stream<Step> checkedFailures(Scenario scenario) {
    return scenario.faults().stream()
        .map(Fault::step)
        .filter(step -> step != null && step.action() instanceof Step.Throws);
  }

  /** Returns whether a checked exception has committed a write without its later mark. */
  private boolean isOfCommittedWrite(Harm harm, Scenario scenario, Run run) {
    return run.checkedCommit().isPresent()
        && harm.step().action() instanceof Step.Access write
        && write.relational()
        && refined(harm, scenario, run).cause() == Cause.MARKED_LATE;
  }

  private static boolean isOfCommittedMark(Harm harm, Run run) {
    return run.checkedCommit().isPresent()
        && harm.blame().cause() == Cause.MARKED_EARLY
        && !(harm.step().action() instanceof Step.Send);
  }

  private Counterexample tell(Harm harm, Blame blame, Scenario scenario, Run run) {
    Narrative narrative = new Narrative(harm, run.reached(), runner.consumes());
    if (blame.cause().loses()) {
      return narrative.tell(
          CounterexampleEvents.ofLoss(harm, new History(run.events())), Optional.empty());
    }
    BranchChoices route = scenario.routeOf(harm.record());
    return narrative.tell(
        CounterexampleEvents.ofRepetition(
            harm, runner.expect(route).counts().getOrDefault(harm.step(), 1)),
        blame.cause() == Cause.MARKED_LATE
            ? guards.of(harm.step(), route).flatMap(Guards.Guard::mark)
            : Optional.empty());
  }

  /**
   * Notes the steps whose loss the search would have seen. On a route that throws or never ends
   * even without a fault, there are none. A step of a batch listener counts only if the search
   * knows which records it is for, or if only a fault leads to it.
   */
  void noteExamined(Scenario scenario, Run run) {
    Run faultless = runner.run(scenario.withoutFaults());
    Expectation expected = runner.expect(scenario.route());
    boolean conclusive = faultless.passed() != 0 && !expected.rejects();
    run.reached().stream()
        .filter(step ->
            !runner.isBatchListener()
                || expected.counts().containsKey(step)
                || !faultless.reached().contains(step))
        .filter(step -> conclusive)
        .forEach(examined::add);
    scenario.faults().stream()
        .map(Fault::step)
        .filter(Objects::nonNull)
        .forEach(step -> failed.merge(step, conclusive, Boolean::logicalOr));
  }

  /**
   * Notes whether the failure of a send changes what the code does. That needs no knowledge of
   * which record the send is for, or of whether it is due.
   */
  private void noteReaction(Scenario scenario, Run run) {
    List<Fault> faults = scenario.faults();
    Fault last = faults.isEmpty() ? null : faults.get(faults.size() - 1);
    Step send = last == null || last.kind() != Fault.Kind.FAILS_LATER ? null : last.step();
    if (last == null || send == null || !run.struck().contains(last)) {
      return;
    }
    Scenario succeeds =
        faults.size() == 1 ? scenario.withoutFaults() : scenario.withOnly(faults.get(0));
    boolean reacts =
        !besideOutcome(send, run).equals(besideOutcome(send, runner.run(succeeds)))
            || run.repliesOtherwise(runner.run(succeeds), last.records());
    if (reacts || (run.passed() & (last.records() == 0 ? ~0 : last.records())) != 0) {
      noticed.merge(send, reacts, Boolean::logicalAnd);
    }
  }

  private static List<RunEvent> besideOutcome(Step send, Run run) {
    return run.events().stream()
        .filter(event -> !send.equals(event.step()) || event.kind() == RunEvent.Kind.STARTED)
        .toList();
  }

  /**
   * Returns whether this run may prove a violation that is still in doubt. Once runs are expensive,
   * only one that does not meet the doubtful condition is tried.
   */
  private boolean mayBeSettled(Violation known, Run run) {
    return known.doubt().isPresent()
        && (runner.isCheap()
            || run.choices().stream()
                .noneMatch(choice -> choice.site().equals(known.doubt().get())));
  }

  private Blame refined(Harm harm, Scenario scenario, Run run) {
    Blame blame = harm.blame();
    if (blame.cause().loses()
        && !FINAL_CAUSES.contains(blame.cause())
        && scenario.faults().size() == 1
        && scenario.faults().get(0).kind() == Fault.Kind.OUTAGE
        && attemptsIn(run) > 1) {
      retries.putIfAbsent(blame.site(), new Result.Retries(attemptsIn(run), run.sleptMillis()));
      return new Blame(Cause.RETRIES_EXHAUSTED, blame.site(), blame.other());
    } else if (blame.cause() == Cause.REDELIVERED
        && guards.of(harm.step(), scenario.routeOf(harm.record())).isPresent()) {
      return new Blame(
          Cause.MARKED_LATE,
          blame.site(),
          guards.failureBeforeMark(harm, scenario, run).orElse(blame.other()));
    }
    return blame;
  }

  /** Returns how often the first call that fails is tried before the next delivery. */
  private static int attemptsIn(Run run) {
    History history = new History(run.events());
    int failed =
        Math.max(0, history.first(0, run.events().size(), History.is(RunEvent.Kind.FAILED)));
    return (int)
        run
            .events()
            .subList(failed, history.next(failed, History.is(RunEvent.Kind.DELIVERED)))
            .stream()
            .filter(History.is(RunEvent.Kind.FAILED))
            .count();
  }

  /**
   * A sender that catches a failure and returns another result has told its caller, who can retry.
   * One that gets no lock or permit has not taken the work on.
   */
  private boolean tellsCaller(Harm harm, Scenario scenario, Run run) {
    return !runner.consumes()
        && (harm.blame().cause() == Cause.REFUSED
            || (run.events().stream()
                    .anyMatch(History.is(RunEvent.Kind.FAILED, harm.record(), harm.step()))
                && run.repliesOtherwise(runner.run(scenario.withoutFaults()), harm.record()))
            || (harm.blame().cause() == Cause.SWALLOWED
                && run.resultDiffersFrom(
                    runner.run(runner.scenario(scenario.route())), harm.record())));
  }

  /** Returns whether the harm also happens without the faults, and so has been judged already. */
  private boolean needsNoFault(Harm harm, Scenario scenario) {
    return !scenario.faults().isEmpty()
        && runner
            .harms(scenario.withoutFaults())
            .any(same ->
                same.step().equals(harm.step())
                    && same.blame().cause() == harm.blame().cause()
                    && same.blame().site().equals(harm.blame().site()));
  }

  /**
   * Returns whether a handler is blamed for a record none of whose work has failed, and which has
   * got to the task or buffer where it is also lost without any fault.
   */
  private boolean bypassesHandler(Harm harm, Scenario scenario, Run run) {
    if (harm.blame().cause() != Cause.SWALLOWED) {
      return false;
    }
    int passed =
        new History(run.events()).next(-1, History.is(RunEvent.Kind.PASSED, harm.record()));
    Set<Site> waitsAt = new HashSet<>();
    for (RunEvent event : run.events().subList(0, passed)) {
      boolean own = event.concerns(harm.record());
      if (event.kind() == RunEvent.Kind.FAILED && (own || event.records() == 0)) {
        if (event.step() == null || event.step().isWork()) {
          return false;
        }
        waitsAt.clear();
      } else if (own
          && (event.kind() == RunEvent.Kind.SPAWNED || event.kind() == RunEvent.Kind.HELD)) {
        waitsAt.add(event.site());
      }
    }
    // The route of another record may be one on which the code itself throws.
    return !waitsAt.isEmpty()
        && runner
            .harms(runner.scenario(scenario.routeOf(harm.record())))
            .any(same -> same.step().equals(harm.step()) && waitsAt.contains(same.blame().site()));
  }

  /**
   * Returns whether the record is also lost without the faults of other records, which are then not
   * to blame.
   */
  private boolean isLostAnyway(Harm harm, Scenario scenario) {
    List<Fault> others =
        scenario.faults().stream()
            .filter(fault -> fault.records() == 0 || (fault.records() & harm.record()) != 0)
            .toList();
    return harm.blame().cause().loses()
        && others.size() < scenario.faults().size()
        && runner
            .harms(others.stream().reduce(scenario.withoutFaults(), Scenario::with, (a, b) -> b))
            .any(same ->
                same.record() == harm.record()
                    && same.step().equals(harm.step())
                    && same.blame().cause().skips());
  }
}
