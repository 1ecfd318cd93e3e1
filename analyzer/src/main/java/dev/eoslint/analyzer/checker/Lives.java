package dev.eoslint.analyzer.checker;

import dev.eoslint.analyzer.checker.machine.Choice;
import dev.eoslint.analyzer.checker.machine.Durable;
import dev.eoslint.analyzer.checker.machine.Input;
import dev.eoslint.analyzer.checker.machine.Machine;
import dev.eoslint.analyzer.checker.machine.Route;
import dev.eoslint.analyzer.checker.machine.Run;
import dev.eoslint.analyzer.checker.machine.Scenario;
import dev.eoslint.analyzer.checker.program.Container;
import dev.eoslint.analyzer.checker.program.Program;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Runs a program, each scenario once, within a budget. */
final class Lives {
  /** The nodes that all runs of one pipeline may evaluate together. */
  private static final long BUDGET = 6_000_000;

  private final Program program;
  private final Map<Scenario, Run> runs = new HashMap<>();
  private final Map<Route, Expectation> expectations = new HashMap<>();
  private final boolean manualCommit;
  private final Input input;
  private long work;

  Lives(Program program) {
    this.program = program;
    boolean offsets =
        program
            .container()
            .filter(
                it ->
                    it.commit() == Container.Commit.CALLER
                        || it.commit() == Container.Commit.SCHEDULE)
            .isEmpty();
    Run trial =
        Machine.run(
            program,
            new Scenario(Input.SINGLE, Route.USUAL, List.of(), Durable.EMPTY, false, false));
    this.manualCommit = trial.shows(Run.Trait.COMMITS_WITHOUT_BEGIN);
    this.input =
        !offsets
            ? Input.SINGLE
            : trial.shows(Run.Trait.ASSIGNS_ONE_PARTITION) ? Input.ONE_PARTITION : Input.FULL;
  }

  Scenario scenario(Route route) {
    return new Scenario(
        input,
        route.settlingAs(expect(route).steady()),
        List.of(),
        Durable.EMPTY,
        false,
        manualCommit);
  }

  Run run(Scenario scenario) {
    return runs.computeIfAbsent(
        scenario,
        given -> {
          Run run = Machine.run(program, given);
          work += run.work() + (long) run.snapshots().size() * run.events().size() / 4;
          return run;
        });
  }

  Expectation expect(Route route) {
    return expectations.computeIfAbsent(
        route.without(Choice.Kind.LOAD),
        content ->
            Expectation.of(
                content,
                load ->
                    run(
                        new Scenario(
                            Input.SINGLE, load, List.of(), Durable.EMPTY, false, manualCommit))));
  }

  boolean isSpent() {
    return work > BUDGET;
  }
}
