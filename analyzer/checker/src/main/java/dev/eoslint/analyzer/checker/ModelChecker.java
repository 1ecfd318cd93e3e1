package dev.eoslint.analyzer.checker;

import dev.eoslint.analyzer.checker.machine.BranchChoices;
import dev.eoslint.analyzer.checker.machine.Choice;
import dev.eoslint.analyzer.checker.machine.Fault;
import dev.eoslint.analyzer.checker.machine.Run;
import dev.eoslint.analyzer.checker.machine.RunEvent;
import dev.eoslint.analyzer.checker.machine.Scenario;
import dev.eoslint.analyzer.checker.program.Program;
import dev.eoslint.analyzer.checker.program.Step;
import dev.eoslint.analyzer.model.Site;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The entry point of the model checker: searches the runs of a pipeline's program for a lost or
 * repeated record, fewest faults first. It tries each route (a combination of branch outcomes),
 * with each injected fault, a second one in the code that handles the first, and a crash in each
 * state.
 *
 * <p>Routes and faults multiply, so the search combines them only while that is cheap. From then on
 * it covers each branch and each fault once.
 */
public final class ModelChecker {
  /** Each fault of a smaller class is tried, since leaving some out would save little. */
  private static final int SMALLEST_CLASS = 5;

  private final int smallestClass;
  private final ScenarioRunner runner;
  private final Judge judge;
  private final Set<Fault> injected = new HashSet<>();
  private final Set<Routes.Arm> armsAfterFaults = new HashSet<>();
  private final Map<Scenario, Boolean> reactsAlike = new HashMap<>();

  ModelChecker(ScenarioRunner runner, int smallestClass) {
    this.smallestClass = smallestClass;
    this.runner = runner;
    this.judge = new Judge(runner);
  }

  /** Searches a program for all losses and duplicates. */
  public static Result check(Program program) {
    return check(program, () -> {});
  }

  /**
   * Like {@link #check(Program)}; {@code checkpoint} precedes each run, and may throw to cancel.
   */
  public static Result check(Program program, Runnable checkpoint) {
    return ScenarioRunner.withEnoughCalls(
        program, checkpoint, runner -> new ModelChecker(runner, SMALLEST_CLASS).search());
  }

  Result search() {
    Routes routes = new Routes(runner);
    List<Scenario> explored = new ArrayList<>();
    while (routes.next(judge::withinBudget).orElse(null)
        instanceof Routes.Faultless(Scenario scenario, Run run)) {
      judge.faultless(scenario, run);
      if (explored.stream().noneMatch(other -> run.isLike(runner.run(other)))
          || hasUntriedFault(scenario, run)) {
        explore(scenario, run);
        explored.add(scenario);
      }
    }
    // Code that handles a whole poll can harm a record at one position in it and spare the others.
    Set<Site> started = new HashSet<>();
    for (Scenario scenario : explored) {
      boolean startsOtherWork = started.addAll(asynchronousWork(runner.run(scenario)));
      if ((runner.isCheap() || judge.hasLoss() || startsOtherWork)
          && scenario.input().firstPoll() > 2
          && scenario.route().dependsOn(Choice.Kind.CONTENT)) {
        Scenario alike = scenario.with(scenario.input().allAlike());
        explore(alike, runner.run(alike));
        failBeforeSubject(scenario);
      }
    }
    explored.stream().filter(this::losesUnderLoad).forEach(load -> combine(load.route(), explored));
    return judge.result();
  }

  /** A wait for only one of these sends or tasks shows only if several records start them. */
  private static List<Site> asynchronousWork(Run run) {
    return run.events().stream()
        .filter(
            History.is(RunEvent.Kind.STARTED)
                .and(History.with(RunEvent.Detail.NONE))
                .or(History.is(RunEvent.Kind.SPAWNED)))
        .map(RunEvent::site)
        .toList();
  }

  /**
   * Two branches can do the same without a fault, while each has a lookup of its own that can fail.
   */
  private boolean hasUntriedFault(Scenario scenario, Run run) {
    return runner.isCheap()
        && run.possibleFaults().stream()
            .anyMatch(fault ->
                fault.isOfRead()
                    && scenario.input().routes(fault.records())
                    && !injected.contains(fault));
  }

  private boolean losesUnderLoad(Scenario scenario) {
    return scenario.route().dependsOn(Choice.Kind.LOAD)
        && judge.withinBudget()
        && runner.harms(scenario).any(harm -> harm.blame().cause().loses());
  }

  /**
   * Combines a load under which a buffer loses records with each branch on their content, to find
   * all the work that is lost.
   */
  private void combine(BranchChoices load, List<Scenario> explored) {
    for (Scenario content : explored) {
      if (!content.route().dependsOn(Choice.Kind.LOAD)
          && content.route().dependsOn(Choice.Kind.CONTENT)
          && judge.withinBudget()) {
        Scenario both = runner.scenario(content.route().and(load));
        judge.judge(both, runner.run(both));
      }
    }
  }

  /**
   * Makes the first record of a poll fail. If that ends the poll, the later records lose the work
   * of whichever branch they would have taken.
   */
  private void failBeforeSubject(Scenario scenario) {
    Run run = runner.run(scenario);
    run.possibleFaults().stream()
        .filter(fault -> fault.kind() == Fault.Kind.THROWS && fault.records() == 1)
        .findFirst()
        .ifPresent(fault -> inject(scenario.with(fault), run));
  }

  private void explore(Scenario scenario, Run run) {
    judge.judge(scenario, run);

    List<Fault> faults = new ArrayList<>(run.possibleFaults());
    // The first run that shows a loss tells it. It should blame the lost work itself rather than
    // a read before it, and a call that may only compute last of all.
    faults.sort(
        Comparator.comparing(Fault::kind)
            .thenComparing(Fault::isGuess)
            .thenComparing(Fault::isOfRead));
    Set<Fault> tried = new HashSet<>();
    for (Fault fault : faults) {
      boolean ofSubject = fault.records() == 0 || scenario.input().routes(fault.records());
      boolean isNew = ofSubject && injected.add(fault);
      // What a shutdown or rebalance costs depends on how much the code holds back at that time.
      boolean meetsOtherLoad = fault.interrupts() && scenario.route().dependsOn(Choice.Kind.LOAD);
      if (isNew
          || meetsOtherLoad
          || (runner.isCheap() && (ofSubject || scenario.route().choices().isEmpty()))) {
        if (isCoveredByItsClass(fault, tried, scenario, run)) {
          judge.noteExamined(scenario.with(fault), run);
        } else {
          tried.add(fault);
          inject(scenario.with(fault), run);
        }
      }
    }
  }

  /**
   * The first fault of a class leaves the most work undone, and the last the most to repeat. They
   * stand for those between them if the code reacts to both alike.
   */
  private boolean isCoveredByItsClass(Fault fault, Set<Fault> tried, Scenario scenario, Run run) {
    List<Fault> alike = run.classOf(fault);
    if (alike.size() < smallestClass) {
      return false;
    }
    Fault first = alike.get(0);
    Fault last = alike.get(alike.size() - 1);
    if (!tried.contains(first) || fault.equals(last) || !judge.withinBudget()) {
      return false;
    }
    // The last one must be tried on this route, even if it has been on another.
    injected.remove(last);
    return reactsAlike.computeIfAbsent(
        scenario.with(first),
        early ->
            reactionIn(early, run).equals(reactionIn(scenario.with(last), run))
                && lossesIn(early).containsAll(lossesIn(scenario.with(last))));
  }

  /** Returns all that happens, apart from the steps that also run without the fault. */
  private List<RunEvent> reactionIn(Scenario failing, Run without) {
    return runner.run(failing).events().stream()
        .filter(event -> !without.reached().contains(event.step()))
        .toList();
  }

  private List<Step> lossesIn(Scenario failing) {
    return runner.harms(failing).all().stream()
        .filter(harm -> harm.blame().cause().loses())
        .map(Harm::step)
        .toList();
  }

  /** Runs a scenario whose last fault is new, and explores the code that only it reaches. */
  private void inject(Scenario scenario, Run without) {
    if (!judge.withinBudget()) {
      return;
    }
    Run run = runner.run(scenario);
    Fault fault = scenario.faults().get(scenario.faults().size() - 1);
    if (fault.kind() == Fault.Kind.SHUTDOWN && run.end() == Run.End.IDLE) {
      // The flag switches a feature and does not stop the process.
      return;
    }
    judge.judge(scenario, run);
    for (Choice choice : run.choices()) {
      if (isOfFailure(choice, run, without)
          && !scenario.route().choices().containsKey(choice.symbol())
          && (armsAfterFaults.add(Routes.Arm.opposite(choice)) || runner.isCheap())
          && judge.withinBudget()) {
        Scenario other = scenario.with(scenario.route().against(choice));
        judge.judge(other, runner.run(other));
      }
    }
    if (scenario.faults().size() > 1) {
      return;
    }
    if (isRetriedInPlace(fault, run) || isRetriedByContainer(fault, run)) {
      inject(scenario.withOnly(fault.asOutage()), without);
    }
    for (Fault second : run.possibleFaults()) {
      boolean handles =
          second.step() != null
              && second.step().isWork()
              && !without.reached().contains(second.step())
              && second.failsWithoutEffect();
      if ((handles || second.kind() == Fault.Kind.NEW_GROUP)
          && (injected.add(second) || runner.isCheap())) {
        inject(scenario.with(second), run);
      }
    }
  }

  /**
   * Returns whether a condition must be turned together with the fault. One that the run without
   * the fault also meets gets a route of its own, as long as the search combines all routes with
   * all faults.
   */
  private boolean isOfFailure(Choice choice, Run run, Run without) {
    return !without.asks(choice.symbol())
        || (!runner.isCheap() && run.asksInHandler(choice.symbol()));
  }

  private boolean isRetriedByContainer(Fault fault, Run run) {
    return runner.containerGivesUp()
        && fault.step() != null
        && fault.failsWithoutEffect()
        && (fault.records() & 1) != 0
        && run.shows(Run.Trait.LISTENER_THREW);
  }

  private static boolean isRetriedInPlace(Fault fault, Run run) {
    History history = new History(run.events());
    int size = run.events().size();
    int failed = history.first(0, size, History.is(RunEvent.Kind.FAILED));
    int next =
        history.first(
            failed + 1,
            size,
            event -> event.kind() == RunEvent.Kind.DELIVERED || event.kind() == RunEvent.Kind.DONE);
    return fault.failsWithoutEffect()
        && failed >= 0
        && next >= 0
        && history.at(next).kind() == RunEvent.Kind.DONE;
  }
}
