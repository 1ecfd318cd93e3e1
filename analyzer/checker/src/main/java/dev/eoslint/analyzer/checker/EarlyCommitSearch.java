package dev.eoslint.analyzer.checker;

import dev.eoslint.analyzer.checker.Violation.Cause;
import dev.eoslint.analyzer.checker.machine.Choice;
import dev.eoslint.analyzer.checker.machine.Fault;
import dev.eoslint.analyzer.checker.machine.Run;
import dev.eoslint.analyzer.checker.machine.RunEvent;
import dev.eoslint.analyzer.checker.machine.Scenario;
import dev.eoslint.analyzer.checker.program.Program;
import java.util.Set;
import java.util.stream.Stream;

/**
 * A short search that tells whether a listener can commit an offset before its work has succeeded.
 * Without a Kafka transaction, that is the only loss that fails a build by default, so other
 * listeners do not need the {@link ModelChecker}.
 *
 * <p>It takes the same routes, but lets no send or write fail: the code either waits for its work
 * or does not, whatever becomes of it. It errs towards yes.
 */
public final class EarlyCommitSearch {

  private static final Set<Cause> EARLY =
      Set.of(
          Cause.EARLY_COMMIT,
          Cause.COMMIT_IN_DATABASE_TRANSACTION,
          Cause.HAND_OFF,
          Cause.OUT_OF_ORDER);

  private final ScenarioRunner runner;
  private final ConditionTrials certainty;

  private EarlyCommitSearch(ScenarioRunner runner) {
    this.runner = runner;
    this.certainty = new ConditionTrials(runner, this::isWithinBudget);
  }

  /**
   * Returns whether the model checker may prove an early commit in a program.
   *
   * @param checkpoint precedes each run, and may throw to cancel
   */
  public static boolean mayFindAny(Program program, Runnable checkpoint) {
    return ScenarioRunner.withEnoughCalls(
        program, checkpoint, runner -> new EarlyCommitSearch(runner).search());
  }

  private boolean search() {
    Routes routes = new Routes(runner);
    while (routes.next(this::isWithinBudget).orElse(null)
        instanceof Routes.Faultless(Scenario scenario, Run run)) {
      if (run.shows(Run.Trait.WORKS_AFTER_ACKNOWLEDGMENT)
          || isEarly(scenario, run)
          || isEarlyForWholePoll(scenario)) {
        return true;
      }
    }
    return false;
  }

  private boolean isWithinBudget() {
    return !runner.isSpent();
  }

  /** Returns whether it is early if all records of a poll take the route, and not just one. */
  private boolean isEarlyForWholePoll(Scenario scenario) {
    if (scenario.input().firstPoll() <= 2 || !scenario.route().dependsOn(Choice.Kind.CONTENT)) {
      return false;
    }
    Scenario alike = scenario.with(scenario.input().allAlike());
    return isEarly(alike, runner.run(alike));
  }

  private boolean isEarly(Scenario scenario, Run run) {
    return isProvenEarly(scenario)
        || run.possibleFaults().stream()
            .filter(fault -> fault.kind() == Fault.Kind.TIMES_OUT)
            .map(scenario::with)
            .anyMatch(this::isProvenEarly)
        || run.events().stream()
            .filter(History.is(RunEvent.Kind.SPAWNED))
            .map(RunEvent::site)
            .distinct()
            // The failure of a task that is late anyway has the same doubt.
            .filter(task -> earlyLosses(scenario).noneMatch(it -> it.blame().site().equals(task)))
            .anyMatch(task -> missesFailedTask(runner.run(scenario.with(Fault.ofTask(task)))));
  }

  /** Returns whether unfinished work is lost beyond doubt. A loss in doubt is only an info. */
  private boolean isProvenEarly(Scenario scenario) {
    return earlyLosses(scenario)
        .anyMatch(loss -> certainty.doubtOf(loss, scenario, runner.run(scenario)).isEmpty());
  }

  private Stream<Harm> earlyLosses(Scenario scenario) {
    return runner.harms(scenario).all().stream()
        .filter(harm -> EARLY.contains(harm.blame().cause()));
  }

  /** Returns whether a task fails, and the code does not learn of that before the next commit. */
  private static boolean missesFailedTask(Run run) {
    History history = new History(run.events());
    int failed = history.first(0, run.events().size(), History.is(RunEvent.Kind.TASK_FAILED));
    return failed >= 0
        && history.first(
                failed,
                history.next(failed, History.is(RunEvent.Kind.PASSED)),
                History.is(RunEvent.Kind.NOTICED).or(History.is(RunEvent.Kind.CAUGHT)))
            < 0;
  }
}
