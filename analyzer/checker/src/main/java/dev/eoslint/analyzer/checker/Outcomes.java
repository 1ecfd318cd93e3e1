package dev.eoslint.analyzer.checker;

import dev.eoslint.analyzer.checker.Violation.Cause;
import dev.eoslint.analyzer.checker.machine.Durable;
import dev.eoslint.analyzer.checker.machine.Fault;
import dev.eoslint.analyzer.checker.machine.Run;
import dev.eoslint.analyzer.checker.machine.RunEvent;
import dev.eoslint.analyzer.checker.machine.RunEvent.Detail;
import dev.eoslint.analyzer.checker.machine.RunEvent.Kind;
import dev.eoslint.analyzer.checker.machine.Scenario;
import dev.eoslint.analyzer.checker.machine.StoredColumns;
import dev.eoslint.analyzer.checker.program.Step;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Finds the losses and duplicates of one scenario. It crashes the simulated run in each state that
 * matters, restarts the process, and compares the sends and writes that have happened with the
 * {@link Expectation}.
 */
final class Outcomes {
  private final ScenarioRunner runner;
  private final Scenario scenario;
  private final Run run;
  private final Losses losses;
  private final List<Expectation> expectations;
  private final Iterator<Run.Snapshot> untried;
  private final Map<List<Object>, Harm> found = new LinkedHashMap<>();

  /** The steps that a redelivery is known to repeat. Further repetitions have the same cause. */
  private final Set<Step> redelivered = new HashSet<>();

  Outcomes(ScenarioRunner runner, Scenario scenario, Run run) {
    this.runner = runner;
    this.scenario = scenario;
    this.run = run;
    this.losses = new Losses(runner, scenario, run);
    this.expectations =
        scenario.input().records().stream()
            .map(each -> runner.expect(scenario.routeOf(1 << each.index())))
            .toList();
    this.untried = crashes().iterator();
  }

  /** Returns the harms, those that need no crash first. */
  List<Harm> all() {
    untried.forEachRemaining(this::afterCrash);
    return List.copyOf(found.values());
  }

  /** Returns whether there is such a harm. Each crash costs a restart, so it stops at the first. */
  boolean any(Predicate<Harm> test) {
    while (found.values().stream().noneMatch(test)) {
      if (!untried.hasNext()) {
        return false;
      }
      afterCrash(untried.next());
    }
    return true;
  }

  /**
   * Returns the states in which to crash, the final one first. Of consecutive states with the same
   * durable data, only two matter: the first has the most work left to lose, and the last the most
   * to repeat. States before the first fault are covered by the run without it.
   */
  private List<Run.Snapshot> crashes() {
    int firstFault =
        new History(run.events())
            .first(
                0,
                run.events().size(),
                History.is(Kind.FAILED)
                    .or(History.is(Kind.STOPPED))
                    .or(History.is(Kind.TIMED_OUT))
                    .or(History.is(Kind.REBALANCED)));
    List<Run.Snapshot> all =
        run.snapshots().stream().filter(state -> state.events() > firstFault).toList();
    if (scenario.faults().stream().anyMatch(Fault::isOfDatabaseCommit)) {
      // No crash is added to a failed database commit: the two together would be blamed on nearly
      // every listener that acknowledges inside its transaction.
      return all.subList(all.size() - 1, all.size());
    }
    List<Run.Snapshot> states = new ArrayList<>();
    for (int index = 0; index < all.size(); index++) {
      Durable state = all.get(index).state();
      if (index == 0
          || index == all.size() - 1
          || !state.equals(all.get(index - 1).state())
          || !state.equals(all.get(index + 1).state())) {
        states.add(all.get(index));
      }
    }
    Collections.rotate(states, 1);
    return states;
  }

  private void afterCrash(Run.Snapshot state) {
    Run restart = runner.restart(scenario, state.state());
    List<RunEvent> before = run.events().subList(0, state.events());
    List<RunEvent> events = new ArrayList<>(before.size() + 1 + restart.events().size());
    events.addAll(before);
    if (!before.isEmpty()) {
      events.add(
          new RunEvent(
              Kind.CRASHED, before.get(before.size() - 1).site(), 0, null, Detail.NONE, null));
    }
    events.addAll(restart.events());
    History history = new History(events);
    runner.visit(history);
    boolean patterns = HarmPatterns.mayMatch(history);
    for (int index = 0; index < expectations.size(); index++) {
      Expectation expected = expectations.get(index);
      int record = 1 << index;
      if (patterns) {
        HarmPatterns.partialOutput(record, history).ifPresent(this::add);
      }
      if (!isMalformed(record) && !expected.rejects()) {
        compare(expected, record, restart, patterns, history);
      }
    }
  }

  private void add(Harm harm) {
    found.putIfAbsent(List.of(harm.blame().cause(), harm.blame().site(), harm.step()), harm);
    if (harm.blame().cause() == Cause.REDELIVERED
        && !(harm.step().action() instanceof Step.Send send
            && send.binding() != Step.Binding.NONE)) {
      redelivered.add(harm.step());
    }
  }

  /**
   * Returns whether a skipped step would only save a loaded entity whose changes are stored
   * already.
   */
  private boolean savesWhatIsStored(Step step, int record, Run restart) {
    Durable due = runner.run(scenario.withoutFaults()).state();
    return step.action() instanceof Step.Access save
        && save.write() == null
        && due.rows().values().stream().anyMatch(row -> row.write().equals(step.site()))
        && StoredColumns.agree(restart.state(), due, Integer.numberOfTrailingZeros(record));
  }

  /** Returns whether a step inserts a unique row, which a handler deletes before each repeat. */
  private static boolean isReleasedClaim(Step step, int count, int record, History history) {
    return writeOf(step)
        .filter(insert -> insert.change() == Step.Change.INSERT_UNIQUE)
        .filter(insert ->
            history.events().stream()
                    .filter(event -> event.kind() == Kind.DONE && event.records() == record)
                    .filter(event -> event.detail() == Detail.IN_HANDLER)
                    .flatMap(event -> writeOf(event.step()).stream())
                    .filter(write -> write.change() == Step.Change.DELETE)
                    .filter(delete -> delete.store().equals(insert.store()))
                    .count()
                >= count - 1)
        .isPresent();
  }

  private static Optional<Step.Write> writeOf(@Nullable Step step) {
    return Optional.ofNullable(
        step != null && step.action() instanceof Step.Access access ? access.write() : null);
  }

  private boolean isMalformed(int record) {
    return run.struck().stream()
        .anyMatch(fault -> fault.kind() == Fault.Kind.MALFORMED && fault.records() == record);
  }

  private void compare(
      Expectation expected, int record, Run restart, boolean patterns, History history) {
    boolean passed = (restart.passed() & record) != 0;
    Map<Step, Integer> counts = History.counts(history.events(), record);
    counts.forEach((step, count) -> {
      if (count > expected.counts().getOrDefault(step, count)
          && step.mayHarmWhenRepeated()
          && !redelivered.contains(step)
          && !isReleasedClaim(step, count, record, history)) {
        add(new Harm(new Diagnosis(history, step, record).ofRepetition(), step, record, history));
      }
    });
    if (passed) {
      for (Step step : losses.lostSteps(record, expected, counts, history)) {
        runner.visit(history);
        Diagnosis.Blame blame = losses.blameFor(step, record, history);
        if (blame.cause() != Cause.MARKED_EARLY || !savesWhatIsStored(step, record, restart)) {
          add(new Harm(blame, step, record, history));
        }
      }
    }
    if (patterns) {
      HarmPatterns.sharedKeys(record, history).forEach(this::add);
    }
    if (scenario.faults().isEmpty()) {
      HarmPatterns.inverted(expected, record, counts, history).forEach(this::add);
    }
    if (passed && patterns) {
      HarmPatterns.queued(record, history).ifPresent(this::add);
    }
  }
}
