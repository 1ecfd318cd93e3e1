package dev.eoslint.analyzer.checker;

import dev.eoslint.analyzer.checker.machine.BranchChoices;
import dev.eoslint.analyzer.checker.machine.Choice;
import dev.eoslint.analyzer.checker.machine.Run;
import dev.eoslint.analyzer.checker.machine.RunEvent;
import dev.eoslint.analyzer.checker.program.Step;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;

/**
 * The sends and writes that must happen for one record, and how often, as runs without faults show
 * for that record alone. It is the reference for runs with faults: less is a loss, and more is a
 * duplicate. "Load" means the conditions on the clock or on the size of a poll or buffer.
 *
 * @param counts how often each step happens
 * @param required the steps that happen whatever the load
 * @param possible those that happen under some load
 * @param steady the outcomes of the conditions on load that get the most done
 * @param rejects whether the code throws for such a record, which then never succeeds
 */
record Expectation(
    Map<Step, Integer> counts,
    Set<Step> required,
    Set<Step> possible,
    BranchChoices steady,
    boolean rejects) {
  private static final int MOST_LOADS = 8;

  static Expectation of(BranchChoices route, Function<BranchChoices, Run> runner) {
    List<BranchChoices> routes = new ArrayList<>(List.of(route));
    List<Run> runs = new ArrayList<>();
    for (int index = 0; index < routes.size(); index++) {
      BranchChoices load = routes.get(index);
      Run run = runner.apply(load.settlingAs(load));
      runs.add(run);
      run.choices().stream()
          .filter(choice ->
              choice.kind() == Choice.Kind.LOAD && !load.choices().containsKey(choice.symbol()))
          .map(load::against)
          .filter(other -> !routes.contains(other))
          .limit(MOST_LOADS - routes.size())
          .forEach(routes::add);
    }
    Run best =
        runs.stream().reduce((one, other) -> merit(other) > merit(one) ? other : one).orElseThrow();
    Map<Step, Integer> counts = History.counts(best.events(), 1);
    Set<Step> required = new LinkedHashSet<>(counts.keySet());
    if (best.events().stream().noneMatch(event -> event.kind() == RunEvent.Kind.HELD)) {
      runs.stream()
          .map(run -> History.counts(run.events(), 1).keySet())
          .filter(done -> !done.isEmpty())
          .forEach(required::retainAll);
    }
    if (route.choices().isEmpty()
        && !best.shows(Run.Trait.ROLLS_BACK)
        && best.events().stream().noneMatch(History.is(RunEvent.Kind.CAUGHT))) {
      // A write is meant to last even if the code forgets to commit its transaction.
      best.events().stream()
          .filter(
              History.is(RunEvent.Kind.STARTED, 1)
                  .and(History.with(RunEvent.Detail.IN_DATABASE_TRANSACTION)))
          .map(RunEvent::step)
          .filter(step -> step != null && !counts.containsKey(step))
          .forEach(required::add);
    }
    boolean rejects =
        best.shows(Run.Trait.LISTENER_THREW) || (best.end() == Run.End.THREW && best.passed() == 0);
    Set<Step> possible = new HashSet<>();
    runs.forEach(run -> possible.addAll(run.reached()));
    return new Expectation(counts, required, possible, routes.get(runs.indexOf(best)), rejects);
  }

  /** Returns whether some of the work is missing, and no other work has taken its place. */
  boolean isOnlyPartlyMetBy(Set<Step> done) {
    return !done.isEmpty() && done.size() < counts.size() && counts.keySet().containsAll(done);
  }

  private static int merit(Run run) {
    return 4 * History.counts(run.events(), 1).size()
        + 2 * (run.passed() & 1)
        + (run.end() == Run.End.IDLE ? 1 : 0);
  }
}
