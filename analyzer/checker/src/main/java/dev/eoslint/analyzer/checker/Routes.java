package dev.eoslint.analyzer.checker;

import dev.eoslint.analyzer.checker.machine.BranchChoices;
import dev.eoslint.analyzer.checker.machine.Choice;
import dev.eoslint.analyzer.checker.machine.Run;
import dev.eoslint.analyzer.checker.machine.RunEvent;
import dev.eoslint.analyzer.checker.machine.Scenario;
import dev.eoslint.analyzer.model.Site;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;

/**
 * Enumerates the routes through a program. A route is a combination of branch outcomes, and each
 * run shows the conditions that can be turned next. All combinations are tried while that is cheap,
 * and from then on each outcome of each branch once.
 */
final class Routes {

  /** Past this many routes, one is only tried if it takes a branch that no other has taken. */
  private static final int COMBINED_ROUTES = 16;

  private final ScenarioRunner runner;
  private final List<BranchChoices> routes = new ArrayList<>(List.of(BranchChoices.USUAL));
  private final Set<BranchChoices> queued = new HashSet<>(routes);
  private final Set<BranchChoices> covering = new HashSet<>(routes);
  private final Set<Choice> choices = new HashSet<>();
  private final Set<Arm> arms = new HashSet<>();
  private final Set<List<RunEvent>> histories = new HashSet<>();
  private int taken;

  /** One outcome of the condition at a site, whatever it is applied to. */
  record Arm(Site site, boolean taken) {
    static Arm opposite(Choice choice) {
      return new Arm(choice.site(), !choice.taken());
    }
  }

  /** The scenario of a route without faults, and its run. */
  record Faultless(Scenario scenario, Run run) {}

  Routes(ScenarioRunner runner) {
    this.runner = runner;
  }

  /** Runs the next route without faults; returns nothing once the routes or the budget end. */
  Optional<Faultless> next(BooleanSupplier withinBudget) {
    while (taken < routes.size() && withinBudget.getAsBoolean()) {
      BranchChoices route = routes.get(taken++);
      if (isWorthExploring(route)) {
        Scenario scenario = runner.scenario(route);
        Run run = runner.run(scenario);
        branch(route, run);
        return Optional.of(new Faultless(scenario, run));
      }
    }
    return Optional.empty();
  }

  /** Queues the routes that turn one more condition of {@code run}, which has taken this route. */
  private void branch(BranchChoices route, Run run) {
    run.choices().forEach(choice -> branch(route, choice));
  }

  private void branch(BranchChoices route, Choice choice) {
    if (route.choices().containsKey(choice.symbol())) {
      return;
    }
    BranchChoices other = route.against(choice);
    if (arms.add(Arm.opposite(choice))) {
      covering.add(other);
    }
    if (!queued.contains(other)
        && (choices.add(choice) || routes.size() < COMBINED_ROUTES || covering.contains(other))) {
      queued.add(other);
      routes.add(other);
    }
  }

  /**
   * Returns whether a route may do anything new. In a large program, a cheap run on one record has
   * to show new events, since most branches only compute values.
   */
  private boolean isWorthExploring(BranchChoices route) {
    if (!runner.isCheap() && !covering.contains(route)) {
      return false;
    }
    Run alone = runner.run(runner.alone(route.settlingAs(route)));
    if (histories.add(alone.events()) || runner.isCheap() || route.dependsOn(Choice.Kind.LOAD)) {
      return true;
    }
    branch(route, alone);
    return false;
  }
}
