package dev.eoslint.analyzer.checker;

import dev.eoslint.analyzer.checker.machine.BranchChoices;
import dev.eoslint.analyzer.checker.machine.Durable;
import dev.eoslint.analyzer.checker.machine.Run;
import dev.eoslint.analyzer.checker.machine.RunEvent;
import dev.eoslint.analyzer.checker.machine.Scenario;
import dev.eoslint.analyzer.checker.program.Step;
import dev.eoslint.analyzer.model.CallStep;
import dev.eoslint.analyzer.model.FailureDomain;
import dev.eoslint.analyzer.model.Site;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Finds the duplicate check or seek that keeps a send or write from being repeated. It simulates
 * one record to its end, delivers it again with the stored data kept, and sees which steps no
 * longer happen.
 */
final class Guards {
  private final ScenarioRunner runner;
  private final Map<BranchChoices, Map<Step, Guard>> byRoute = new HashMap<>();
  private final PassedChecks passed = new PassedChecks();

  /**
   * A lookup or seek.
   *
   * @param mark the write that it finds, if that is known
   */
  record Guard(Site check, Optional<Step> mark) {}

  Guards(ScenarioRunner runner) {
    this.runner = runner;
  }

  /** Returns the lookup or seek that keeps a finished record from repeating {@code step}. */
  Optional<Guard> of(Step step, BranchChoices route) {
    return Optional.ofNullable(byRoute.computeIfAbsent(route, this::guardsOn).get(step));
  }

  /**
   * Returns the checks that a finished record has got past to repeat {@code step}, on any route
   * tried.
   */
  Set<Site> passedBefore(Step step) {
    return passed.before(step);
  }

  /** Returns whether a first delivery does work after {@code claim} that a redelivery skips. */
  boolean skipsWorkAfter(Site claim, BranchChoices route) {
    return runner.expect(route).counts().keySet().stream()
        .dropWhile(step -> !step.site().equals(claim))
        .skip(1)
        .anyMatch(step -> of(step, route).isPresent());
  }

  /**
   * Returns the call whose failure alone has repeated a guarded step: a later one, to another
   * system than that of the mark.
   */
  Optional<Site> failureBeforeMark(Harm harm, Scenario scenario, Run run) {
    History history = harm.history();
    int end = run.events().size();
    if (scenario.faults().size() != 1
        || history.next(-1, History.is(RunEvent.Kind.CRASHED)) < end) {
      return Optional.empty();
    }
    Optional<Step> mark = of(harm.step(), scenario.routeOf(harm.record())).flatMap(Guard::mark);
    int done = history.first(0, end, History.is(RunEvent.Kind.DONE, harm.record(), harm.step()));
    int failed = history.first(0, end, History.is(RunEvent.Kind.FAILED));
    return done < 0 || failed < done
        ? Optional.empty()
        : Optional.ofNullable(history.at(failed).step())
            .filter(later -> !later.equals(harm.step()) && isElsewhere(later, mark))
            .map(later -> callOf(later, harm.step()));
  }

  /** Two requests through one adapter differ only in the calls that lead there. */
  private static Site callOf(Step later, Step repeated) {
    return later.site().equals(repeated.site())
        ? later.path().stream()
            .filter(call -> !repeated.path().contains(call))
            .map(CallStep::site)
            .findFirst()
            .orElse(later.site())
        : later.site();
  }

  private static boolean isElsewhere(Step later, Optional<Step> mark) {
    if (!(later.action() instanceof Step.Access access)) {
      return later.action() instanceof Step.Unseen unseen && unseen.command();
    }
    String system = systemOf(access);
    return system.isEmpty()
        || (mark.map(Step::action).orElse(null) instanceof Step.Access marking
            && !systemOf(marking).equals(system));
  }

  /** Returns the kind of store that a call reaches; empty for a service. */
  private static String systemOf(Step.Access access) {
    Step.Write write = access.write();
    Step.Check check = access.check();
    String store = write != null ? write.store() : check != null ? check.store() : "";
    return access.relational()
        ? FailureDomain.RELATIONAL_DATABASE.name()
        : store.substring(0, Math.max(0, store.indexOf(':')));
  }

  private Map<Step, Guard> guardsOn(BranchChoices route) {
    Scenario alone = runner.alone(route);
    Run first = runner.run(alone);
    Durable end = first.state();
    Run second =
        runner.run(alone.after(new Durable(Durable.EMPTY.committed(), end.stored(), end.rows())));
    passed.add(first, second);
    List<RunEvent> again = second.events();
    Set<Step> repeated = History.counts(again, 1).keySet();
    Map<Step, Guard> found = new HashMap<>();
    again.stream()
        .filter(History.is(RunEvent.Kind.FOUND).or(History.is(RunEvent.Kind.SOUGHT)))
        .findFirst()
        .ifPresent(check ->
            History.counts(first.events(), 1).keySet().stream()
                .filter(step -> !repeated.contains(step))
                .forEach(step -> found.put(step, guardOf(step, check, again, first))));
    return found;
  }

  /** Returns the first check of a redelivery, unless the step was reached and met its own row. */
  private static Guard guardOf(Step step, RunEvent firstCheck, List<RunEvent> again, Run first) {
    RunEvent check =
        again.stream()
            .filter(History.is(RunEvent.Kind.FOUND, 1, step))
            .findFirst()
            .orElse(firstCheck);
    return new Guard(check.site(), markOf(check, first));
  }

  private static Optional<Step> markOf(RunEvent check, Run first) {
    return History.counts(first.events(), 1).keySet().stream()
        .filter(step -> step.site().equals(check.other()))
        .findFirst();
  }
}
