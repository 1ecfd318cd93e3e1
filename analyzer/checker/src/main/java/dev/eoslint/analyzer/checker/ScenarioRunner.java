package dev.eoslint.analyzer.checker;

import dev.eoslint.analyzer.checker.machine.BranchChoices;
import dev.eoslint.analyzer.checker.machine.Choice;
import dev.eoslint.analyzer.checker.machine.Durable;
import dev.eoslint.analyzer.checker.machine.Input;
import dev.eoslint.analyzer.checker.machine.Machine;
import dev.eoslint.analyzer.checker.machine.Run;
import dev.eoslint.analyzer.checker.machine.RunEvent;
import dev.eoslint.analyzer.checker.machine.Scenario;
import dev.eoslint.analyzer.checker.program.Container;
import dev.eoslint.analyzer.checker.program.Program;
import dev.eoslint.analyzer.checker.program.Step;
import dev.eoslint.analyzer.checker.value.Val;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Simulates a pipeline's program under the {@link Scenario}s that the model checker asks for. It
 * caches each run and restart, so that a scenario is executed only once, and counts the evaluated
 * nodes against the budget of the whole search.
 */
final class ScenarioRunner {
  /** The nodes that all runs of one program may evaluate together. */
  static final long MOST_NODES = 6_000_000;

  /**
   * The fields of objects and events of runs that the search may visit besides. One node can lead
   * to thousands of them.
   */
  private static final long MOST_VISITS = 2 * MOST_NODES;

  /** Up to this many, the search combines all routes with all faults. */
  private static final long CHEAP = 100_000;

  private final Program program;
  private final Runnable checkpoint;
  private final Map<Scenario, Run> runs = new HashMap<>();
  private final Map<Scenario, Outcomes> outcomes = new HashMap<>();
  private final Map<BranchChoices, Expectation> expectations = new HashMap<>();
  private final Map<Scenario, List<Restart>> restarts = new HashMap<>();
  private final Map<Scenario, List<Run>> runsOfAnyRoute = new HashMap<>();
  private final boolean manualCommit;
  private final Input input;
  private final boolean oneCall;
  private boolean remembers;
  private long work;
  private long visits;
  private boolean tooLong;

  /** A run of the restarted process, and the state that it began with. */
  private static final class Restart {
    private final Durable start;
    private final Run run;

    /** The row that last told another state apart. The next crash mostly differs in it too. */
    private Durable.@Nullable Key telling;

    Restart(Durable start, Run run) {
      this.start = start;
      this.run = run;
    }

    /** Returns whether the run would find the same rows if it began with {@code other}. */
    boolean fits(Durable other) {
      if (telling != null && !start.agreesWith(other, telling)) {
        return false;
      }
      for (Durable.Key key : run.rowsRead()) {
        if (!start.agreesWith(other, key)) {
          telling = key;
          return false;
        }
      }
      return true;
    }
  }

  /**
   * Prepares the runs of a program.
   *
   * @param oneCall whether to give a listener only the records of one call
   */
  ScenarioRunner(Program program, boolean oneCall) {
    this(program, oneCall, () -> {});
  }

  ScenarioRunner(Program program, boolean oneCall, Runnable checkpoint) {
    this.checkpoint = checkpoint;
    this.program = program;
    this.oneCall = oneCall;
    Input first = program.container().isEmpty() ? Input.FULL : Input.SINGLE;
    Run trial =
        Machine.run(
            program,
            new Scenario(first, BranchChoices.USUAL, List.of(), Durable.EMPTY, false, false));
    this.manualCommit = trial.shows(Run.Trait.COMMITS_WITHOUT_BEGIN);
    this.input = inputFor(trial);
  }

  /**
   * Returns the result of a search with one call of the listener, or of a second search with
   * several if the listener keeps state between calls.
   */
  static <T> T withEnoughCalls(
      Program program, Runnable checkpoint, Function<ScenarioRunner, T> search) {
    ScenarioRunner first = new ScenarioRunner(program, commitsEachCall(program), checkpoint);
    T result = search.apply(first);
    return first.needsMoreCalls()
        ? search.apply(new ScenarioRunner(program, false, checkpoint))
        : result;
  }

  private static boolean commitsEachCall(Program program) {
    return !program.code().usesOffsets()
        && program
            .container()
            .filter(it -> it.commit() == Container.Commit.ON_RETURN && it.task().isEmpty())
            .filter(it -> !it.signature().parameters().containsValue(Container.Header.OFFSET))
            .isPresent();
  }

  private Input inputFor(Run trial) {
    if (!consumes()) {
      return Input.SINGLE;
    } else if (program.container().filter(it -> !it.batch()).isPresent()) {
      return oneCall ? Input.SINGLE : Input.ONE_BY_ONE;
    } else if (oneCall) {
      return Input.ONE_POLL;
    }
    return trial.shows(Run.Trait.ASSIGNS_ONE_PARTITION) ? Input.ONE_PARTITION : Input.FULL;
  }

  /** Returns whether a run has shown that one call of the listener is not enough. */
  boolean needsMoreCalls() {
    return oneCall && remembers;
  }

  /** Returns whether the records have offsets, and do not come from a caller or a table. */
  boolean consumes() {
    return program
        .container()
        .filter(it ->
            it.commit() == Container.Commit.CALLER || it.commit() == Container.Commit.SCHEDULE)
        .isEmpty();
  }

  /** Returns whether the offsets of the records commit in a Kafka transaction. */
  boolean isTransactional() {
    return consumes()
        && (program.container().filter(Container::transactional).isPresent()
            || runs.values().stream()
                .anyMatch(run ->
                    run.events().stream()
                        .anyMatch(
                            History.is(RunEvent.Kind.PASSED)
                                .and(History.with(RunEvent.Detail.IN_KAFKA_TRANSACTION)))));
  }

  boolean isBatchListener() {
    return consumes() && !isTask() && program.container().filter(Container::batch).isPresent();
  }

  boolean isRecordListener() {
    return consumes() && program.container().filter(it -> !it.batch()).isPresent();
  }

  boolean isRelay() {
    return program.container().filter(it -> it.commit() == Container.Commit.SCHEDULE).isPresent();
  }

  boolean containerGivesUp() {
    return program.container().filter(Container::givesUp).isPresent();
  }

  boolean isTask() {
    return program.container().flatMap(Container::task).isPresent();
  }

  Scenario scenario(BranchChoices route) {
    return new Scenario(
        input,
        route.settlingAs(expect(route).steady()),
        List.of(),
        Durable.EMPTY,
        false,
        manualCommit);
  }

  Run run(Scenario scenario) {
    checkpoint.run();
    return runs.computeIfAbsent(scenario, given -> counted(given, sharedRun(given)));
  }

  /**
   * Returns a new run of a retry whose sends are compared. Equal states can differ in what their
   * values are made of, as two outcomes in JSON do, so an earlier run cannot stand in for it.
   */
  Run runAnew(Scenario retry) {
    checkpoint.run();
    return counted(retry, Machine.run(program, retry));
  }

  private Run counted(Scenario given, Run run) {
    work += run.work();
    visits += run.fieldsWalked();
    // If the usual run is cut off, there is nothing to compare the others with.
    tooLong |=
        run.end() == Run.End.OUT_OF_BUDGET
            && given.faults().isEmpty()
            && given.route().choices().isEmpty()
            && given.start().equals(Durable.EMPTY);
    // After a restart, one batch can hold both records that a check knows and new ones.
    remembers |=
        run.shows(Run.Trait.REMEMBERS)
            || (isBatchListener()
                && run.events().stream().anyMatch(History.is(RunEvent.Kind.FOUND))
                && !run.rowsRead().isEmpty());
    return run;
  }

  /** Routes that differ only in conditions which the code never gets to share one run. */
  private Run sharedRun(Scenario scenario) {
    List<Run> earlier =
        runsOfAnyRoute.computeIfAbsent(
            scenario.with(BranchChoices.USUAL), key -> new ArrayList<>());
    for (Run run : earlier) {
      if (run.follows(scenario.route())) {
        return run;
      }
    }
    Run run = Machine.run(program, scenario);
    earlier.add(run);
    return run;
  }

  /**
   * Returns the run of the process that restarts after a crash. Once a container has committed the
   * record that the route describes, the content of that record no longer matters, so such routes
   * share one restart.
   */
  Run restart(Scenario crashed, Durable left) {
    Val.Rec subject = input.subject();

    return restart(
        program.container().isPresent()
                && left.committed().get(subject.partition()) > subject.offset()
                && !crashed.input().alike()
                && crashed.route().dependsOn(Choice.Kind.CONTENT)
            ? crashed
                .with(scenario(crashed.route().without(Choice.Kind.CONTENT)).route())
                .after(left.without(subject.index()))
            : crashed.after(left));
  }

  /** States that differ only in rows which the restarted process never looks for share one run. */
  private Run restart(Scenario next) {
    checkpoint.run();
    List<Restart> earlier =
        restarts.computeIfAbsent(next.after(next.start().withoutRows()), key -> new ArrayList<>());
    for (Restart other : earlier) {
      if (other.fits(next.start())) {
        return other.run;
      }
    }
    Run run = run(next);
    earlier.add(new Restart(next.start(), run));
    return run;
  }

  Outcomes harms(Scenario scenario) {
    return outcomes.computeIfAbsent(scenario, given -> new Outcomes(this, given, run(given)));
  }

  /** Returns the scenario of one record without faults. */
  Scenario alone(BranchChoices route) {
    return new Scenario(Input.SINGLE, route, List.of(), Durable.EMPTY, false, manualCommit);
  }

  Expectation expect(BranchChoices route) {
    return expectations.computeIfAbsent(
        route.without(Choice.Kind.LOAD),
        content -> Expectation.of(content, load -> run(alone(load))));
  }

  /**
   * Returns the nodes of all runs so far. A shared run counts each time, so that sharing changes no
   * result.
   */
  long work() {
    return work;
  }

  /** Counts a pass over the events of a run against the budget. */
  void visit(History history) {
    visits += history.events().size();
  }

  boolean isCheap() {
    return work() <= CHEAP;
  }

  boolean isSpent() {
    return work() > MOST_NODES || visits > MOST_VISITS || tooLong || needsMoreCalls();
  }

  boolean keepsRecord(Step step) {
    return program.keepsRecord().test(step);
  }
}
