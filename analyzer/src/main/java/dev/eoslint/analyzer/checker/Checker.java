package dev.eoslint.analyzer.checker;

import dev.eoslint.analyzer.checker.Diagnosis.Blame;
import dev.eoslint.analyzer.checker.Outcomes.Harm;
import dev.eoslint.analyzer.checker.Violation.Cause;
import dev.eoslint.analyzer.checker.machine.Choice;
import dev.eoslint.analyzer.checker.machine.Durable;
import dev.eoslint.analyzer.checker.machine.Event;
import dev.eoslint.analyzer.checker.machine.Fault;
import dev.eoslint.analyzer.checker.machine.Input;
import dev.eoslint.analyzer.checker.machine.Route;
import dev.eoslint.analyzer.checker.machine.Run;
import dev.eoslint.analyzer.checker.machine.Scenario;
import dev.eoslint.analyzer.checker.program.Container;
import dev.eoslint.analyzer.checker.program.Program;
import dev.eoslint.analyzer.checker.program.Step;
import dev.eoslint.analyzer.model.Site;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Searches a program, fewest faults first: each route through its conditions, with each fault, a
 * second one in the code that handles the first, and a crash in each state.
 */
public final class Checker {
  /** Past this many routes, one is only tried if it takes a condition a way that none has. */
  private static final int COMBINED_ROUTES = 16;

  /** What is lost when retries are over anyway, which no number of attempts excuses. */
  private static final Set<Cause> FINAL_CAUSES =
      Set.of(Cause.NOT_RECOVERED, Cause.DROPPED, Cause.HANDLED_IN_TRANSACTION);

  private final Lives lives;
  private final boolean givesUp;
  private final Map<List<Object>, Violation> violations = new LinkedHashMap<>();
  private final Map<Site, Run.Doubt> doubts = new TreeMap<>();
  private final Map<Site, Result.Retries> retries = new TreeMap<>();
  private final Set<Step> reached = new LinkedHashSet<>();
  private final Map<Step, Site> guards = new LinkedHashMap<>();
  private final Set<Site> skipsMalformed = new TreeSet<>();
  private boolean commits;
  private boolean complete = true;

  private Checker(Program program) {
    this.lives = new Lives(program);
    this.givesUp = program.container().filter(Container::givesUp).isPresent();
  }

  public static Result check(Program program) {
    Checker checker = new Checker(program);
    checker.search();
    return new Result(
        List.copyOf(checker.violations.values()),
        checker.doubts,
        checker.reached,
        checker.guards,
        checker.commits,
        checker.complete,
        checker.retries,
        checker.skipsMalformed);
  }

  private void search() {
    List<Route> routes = new ArrayList<>(List.of(Route.USUAL));
    Set<Choice> covered = new HashSet<>();
    Set<List<Event>> seen = new HashSet<>();
    for (int index = 0; index < routes.size() && withinBudget(); index++) {
      Route route = routes.get(index);
      Scenario scenario = lives.scenario(route);
      Run run = lives.run(scenario);
      complete &= run.shows(Run.Trait.POLLS);
      commits |= run.passed() != 0;
      run.events().stream()
          .filter(event -> event.kind() == Event.Kind.DONE && event.records() != 0)
          .map(Event::step)
          .filter(
              step ->
                  step != null && step.action() instanceof Step.Access && !guards.containsKey(step))
          .distinct()
          .toList()
          .forEach(step -> guardOf(step, scenario).ifPresent(check -> guards.put(step, check)));
      for (Choice choice : run.choices()) {
        Route other = route.against(choice);
        if (!route.choices().containsKey(choice.symbol())
            && !routes.contains(other)
            && (covered.add(choice) || routes.size() < COMBINED_ROUTES)) {
          routes.add(other);
        }
      }
      if (seen.add(run.events())) {
        judge(scenario, run);
        run.possibleFaults().stream()
            .filter(
                fault ->
                    route.choices().isEmpty()
                        || fault.records() == 0
                        || (fault.records() & 1 << scenario.input().subject().index()) != 0)
            .sorted(Comparator.comparing(Fault::kind))
            .forEach(fault -> inject(scenario.with(fault), run));
      }
    }
  }

  private boolean withinBudget() {
    complete &= !lives.isSpent();
    return !lives.isSpent();
  }

  /** Runs a scenario whose last fault is new, and explores the code that only it reaches. */
  private void inject(Scenario scenario, Run without) {
    if (!withinBudget()) {
      return;
    }
    Run run = lives.run(scenario);
    Fault fault = scenario.faults().get(scenario.faults().size() - 1);
    if (fault.kind() == Fault.Kind.SHUTDOWN && run.end() == Run.End.IDLE) {
      // The flag switches a feature and does not stop the process.
      return;
    }
    judge(scenario, run);
    Set<Long> known = without.choices().stream().map(Choice::symbol).collect(Collectors.toSet());
    run.choices().stream()
        .filter(
            choice ->
                !known.contains(choice.symbol())
                    && !scenario.route().choices().containsKey(choice.symbol()))
        .map(choice -> scenario.with(scenario.route().against(choice)))
        .forEach(other -> judge(other, lives.run(other)));
    if (scenario.faults().size() == 1) {
      if (isRetriedInPlace(fault, run) || isRetriedByContainer(fault, run)) {
        inject(
            new Scenario(
                scenario.input(),
                scenario.route(),
                List.of(fault.asOutage()),
                scenario.start(),
                false,
                scenario.manualCommit()),
            without);
      }
      run.possibleFaults().stream()
          .filter(
              second ->
                  second.step() != null
                      && second.step().isWork()
                      && !without.reached().contains(second.step())
                      && second.kind().compareTo(Fault.Kind.THROWS) <= 0)
          .forEach(second -> inject(scenario.with(second), run));
    }
  }

  private boolean isRetriedByContainer(Fault fault, Run run) {
    return givesUp
        && fault.kind().compareTo(Fault.Kind.THROWS) <= 0
        && (fault.records() & 1) != 0
        && run.shows(Run.Trait.LISTENER_THREW);
  }

  private static boolean isRetriedInPlace(Fault fault, Run run) {
    History history = new History(run.events());
    int size = run.events().size();
    int failed = history.first(0, size, History.is(Event.Kind.FAILED));
    int next =
        history.first(
            failed + 1,
            size,
            event -> event.kind() == Event.Kind.DELIVERED || event.kind() == Event.Kind.DONE);
    return fault.kind().compareTo(Fault.Kind.THROWS) <= 0
        && failed >= 0
        && next >= 0
        && history.at(next).kind() == Event.Kind.DONE;
  }

  private void judge(Scenario scenario, Run run) {
    reached.addAll(run.reached());
    run.doubts().forEach(doubts::putIfAbsent);
    if (scenario.faults().stream().anyMatch(fault -> fault.kind() == Fault.Kind.MALFORMED)) {
      run.events().stream()
          .filter(History.is(Event.Kind.HANDLED).and(History.with(Event.Detail.NONE)))
          .map(Event::site)
          .forEach(skipsMalformed::add);
    }
    complete &= run.end() != Run.End.OUT_OF_BUDGET;
    for (Harm harm : new Outcomes(lives, scenario, run).find()) {
      Blame blame = refined(harm, scenario, run);
      List<Object> key = List.of(blame.cause(), blame.site(), harm.step());
      Violation known = violations.get(key);
      if (known == null || known.doubt().isPresent()) {
        Optional<Site> doubt = doubt(harm, scenario, run);
        if (known == null || doubt.isEmpty()) {
          violations.put(
              key,
              new Violation(
                  blame.cause(), harm.step(), blame.site(), blame.other(), doubt, harm.tell()));
        }
      }
    }
  }

  private Blame refined(Harm harm, Scenario scenario, Run run) {
    Blame blame = harm.blame();
    Optional<Fault> outage =
        scenario.faults().stream().filter(fault -> fault.kind() == Fault.Kind.OUTAGE).findFirst();
    History history = new History(run.events());
    int failed = Math.max(0, history.first(0, run.events().size(), History.is(Event.Kind.FAILED)));
    long attempts =
        run
            .events()
            .subList(failed, history.next(failed, History.is(Event.Kind.DELIVERED)))
            .stream()
            .filter(History.is(Event.Kind.FAILED))
            .count();
    if (outage.isPresent()
        && attempts > 1
        && blame.cause().loses()
        && !FINAL_CAUSES.contains(blame.cause())
        && scenario.faults().size() == 1) {
      retries.putIfAbsent(blame.site(), new Result.Retries((int) attempts, run.sleptMillis()));
      return new Blame(Cause.RETRIES_EXHAUSTED, blame.site(), blame.other());
    } else if (blame.cause() == Cause.REDELIVERED && guardOf(harm.step(), scenario).isPresent()) {
      return new Blame(Cause.MARKED_LATE, blame.site(), blame.other());
    }
    return blame;
  }

  /**
   * Returns what keeps a harm from being certain: an unknown operand, or a condition that avoids
   * it.
   */
  private Optional<Site> doubt(Harm harm, Scenario scenario, Run run) {
    Optional<Site> unknown =
        Stream.concat(
                run.doubts().keySet().stream(),
                harm.history().events().stream()
                    .filter(
                        event ->
                            harm.blame().cause().loses()
                                && event.detail() == Event.Detail.GUESSED
                                && event.concerns(harm.record()))
                    .map(Event::site))
            .findFirst();
    return unknown.or(
        () ->
            run.choices().stream()
                .filter(
                    choice ->
                        isUncertain(choice, harm, scenario)
                            && withinBudget()
                            && avoids(harm, scenario.with(scenario.route().against(choice))))
                .map(Choice::site)
                .findFirst());
  }

  /** Returns the lookup or seek that keeps a finished record from repeating {@code step}. */
  private Optional<Site> guardOf(Step step, Scenario scenario) {
    Scenario alone =
        new Scenario(
            Input.SINGLE,
            scenario.route(),
            List.of(),
            Durable.EMPTY,
            false,
            scenario.manualCommit());
    Run first = lives.run(alone);
    Durable end = first.snapshots().get(first.snapshots().size() - 1).state();
    List<Event> again =
        lives
            .run(alone.after(new Durable(Durable.EMPTY.committed(), end.stored(), end.rows())))
            .events();
    return History.counts(first.events(), 1).containsKey(step)
            && !History.counts(again, 1).containsKey(step)
        ? again.stream()
            .filter(History.is(Event.Kind.FOUND).or(History.is(Event.Kind.SOUGHT)))
            .map(Event::site)
            .findFirst()
        : Optional.empty();
  }

  /**
   * A condition that only a redelivery meets may just ask of a stored row what was asked of its
   * record.
   */
  private boolean isUncertain(Choice choice, Harm harm, Scenario scenario) {
    return choice.kind() == Choice.Kind.OPAQUE
        || (choice.kind() == Choice.Kind.CONTENT
            && harm.blame().cause() == Cause.MARKED_EARLY
            && lives.run(lives.scenario(scenario.route())).choices().stream()
                .noneMatch(known -> known.symbol() == choice.symbol()));
  }

  private boolean avoids(Harm harm, Scenario other) {
    Run run = lives.run(other);
    // Code that aborts expects failures that are not fatal, whichever those are.
    boolean fatal = harm.blame().cause() == Cause.NOT_REWOUND && run.end() == Run.End.THREW;
    return !fatal
        && lives.expect(other.route()).counts().containsKey(harm.step())
        && other.faults().stream()
            .allMatch(
                fault ->
                    run.struck().contains(fault)
                        || (fault.step() != null && fault.step().action() instanceof Step.Client))
        && new Outcomes(lives, other, run)
            .find().stream()
                .noneMatch(
                    same ->
                        same.step().equals(harm.step())
                            && same.blame().cause() == harm.blame().cause());
  }
}
