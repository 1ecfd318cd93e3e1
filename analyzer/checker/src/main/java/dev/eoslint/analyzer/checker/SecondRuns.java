package dev.eoslint.analyzer.checker;

import dev.eoslint.analyzer.checker.machine.BranchChoices;
import dev.eoslint.analyzer.checker.machine.Choice;
import dev.eoslint.analyzer.checker.machine.Durable;
import dev.eoslint.analyzer.checker.machine.Run;
import dev.eoslint.analyzer.checker.machine.RunEvent;
import dev.eoslint.analyzer.checker.machine.Scenario;
import dev.eoslint.analyzer.checker.program.Step;
import dev.eoslint.analyzer.model.Site;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Finds which path the second run of a record takes once the stores have committed and Kafka has
 * not. It runs the record, keeps what is durable just before Kafka's commit, and delivers the
 * record again. A condition on that state which cannot be computed is tried both ways, and a
 * difference is only proven if every way shows it.
 */
final class SecondRuns {

  /** The most conditions that are turned in the retries of one first run. */
  private static final int MOST_TURNS = 24;

  private final ScenarioRunner runner;
  private final Map<Step, Violation> proven = new LinkedHashMap<>();
  private final Map<Step, Divergence> possible = new LinkedHashMap<>();
  private final Set<Run> compared = new HashSet<>();
  private final Set<Step> skipped = new HashSet<>();

  /**
   * Compares the two runs of a transactional pipeline on each route. Once the search has spent its
   * budget, it only tries the first.
   *
   * @param reached the calls that the search has got to
   */
  SecondRuns(ScenarioRunner runner, List<BranchChoices> routes, Set<Step> reached) {
    this.runner = runner;
    if (!runner.isTransactional() || runner.needsMoreCalls()) {
      return;
    }
    if (runner.isSpent()) {
      routes.stream().limit(1).forEach(this::compare);
      Divergence.conceivableAmong(reached)
          .ifPresent(each -> possible.putIfAbsent(each.call(), each));
    } else {
      routes.forEach(this::compare);
    }
  }

  /** Returns one violation for each send that a retry is proven to lose or to change. */
  List<Violation> violations() {
    return List.copyOf(proven.values());
  }

  /** Returns the differences that are neither proven nor ruled out, one for each call. */
  List<Divergence> open() {
    return possible.values().stream().filter(each -> !proven.containsKey(each.call())).toList();
  }

  /**
   * Returns whether the usual retry on some route leaves out a call of its first run. These runs go
   * through mappers that the rest of the search only outlines, so they can see more checks.
   */
  boolean skips(Step call) {
    return skipped.contains(call);
  }

  private void compare(BranchChoices route) {
    List<Redelivery> ways = waysOn(route, compared::add);
    if (ways.isEmpty()) {
      return;
    }
    skipped.addAll(ways.get(0).skippedCalls());
    List<Map<Divergence, Boolean>> results = ways.stream().map(Redelivery::divergences).toList();
    boolean exhaustive = ways.size() <= MOST_TURNS;
    for (Map<Divergence, Boolean> result : results) {
      for (Divergence divergence : result.keySet()) {
        if (exhaustive
            && results.get(0).getOrDefault(divergence, false)
            && results.stream().allMatch(other -> proves(other, divergence.call()))) {
          prove(divergence, route, ways.get(0));
        } else {
          possible.putIfAbsent(divergence.call(), divergence);
        }
      }
    }
    ways.get(0).failure().ifPresent(each -> possible.putIfAbsent(each.call(), each));
    if (!exhaustive) {
      ways.get(0).untried().ifPresent(each -> possible.putIfAbsent(each.call(), each));
    }
  }

  /** Returns whether a retry is proven to lose a send, as one that throws loses them all. */
  private static boolean proves(Map<Divergence, Boolean> result, Step send) {
    return result.entrySet().stream()
        .anyMatch(each ->
            each.getValue()
                && (each.getKey().call().equals(send)
                    || each.getKey().kind() == Divergence.Kind.THROWS));
  }

  /**
   * Returns the retries of a route, the usual one first; none if they meet nothing stored, or if
   * its first run is not {@code wanted}.
   */
  private List<Redelivery> waysOn(BranchChoices route, Predicate<Run> wanted) {
    Scenario sliced = runner.alone(route.settlingAs(route));
    if (!retryMeetsStoredState(sliced)) {
      return List.of();
    }
    Scenario alone = sliced.notingOutputs();
    Run first = runner.run(alone);
    Optional<Durable> stored = beforeKafkaCommit(first);
    if (stored.isEmpty() || !wanted.test(first)) {
      return List.of();
    }
    List<Redelivery> ways = new ArrayList<>();
    List<Scenario> retries = new ArrayList<>(List.of(alone.after(stored.get())));
    Set<Long> turned = new HashSet<>();
    for (int index = 0; index < retries.size() && index <= MOST_TURNS; index++) {
      Scenario retry = retries.get(index);
      Run run = runner.runAnew(retry);
      ways.add(new Redelivery(first, stored.get(), run));
      run.choicesBeyond(first).stream()
          .filter(choice -> !run.sightings().isEmpty() && turned.add(choice.symbol()))
          .forEach(choice -> retries.add(retry.with(retry.route().against(choice))));
    }
    return ways;
  }

  /**
   * Returns the last state in which neither a send nor the offset of a successful run is committed.
   */
  private static Optional<Durable> beforeKafkaCommit(Run run) {
    if ((run.passed() & 1) == 0 || run.shows(Run.Trait.LISTENER_THREW)) {
      return Optional.empty();
    }
    int commit =
        new History(run.events())
            .next(
                -1,
                History.is(RunEvent.Kind.PASSED)
                    .or(
                        History.is(RunEvent.Kind.DONE)
                            .and(event ->
                                event.step() != null
                                    && event.step().action() instanceof Step.Send)));
    return run.snapshots().stream()
        .filter(snapshot -> snapshot.events() <= commit)
        .reduce((earlier, later) -> later)
        .map(Run.Snapshot::state)
        .filter(state -> !state.rows().isEmpty());
  }

  private void prove(Divergence divergence, BranchChoices route, Redelivery usual) {
    Violation known = proven.get(divergence.call());
    if (known != null && known.doubt().isEmpty()) {
      return;
    }
    Violation.Cause cause =
        switch (divergence.kind()) {
          case THROWS, FAILS -> Violation.Cause.RETRY_THROWS;
          case SKIPS_SEND -> Violation.Cause.MARKED_EARLY;
          case OTHER_OUTCOME, OTHER_WRITE -> Violation.Cause.OTHER_OUTCOME;
        };
    proven.put(
        divergence.call(),
        new Violation(
            cause,
            divergence.call(),
            divergence.check().site(),
            divergence.mark(),
            settingThatAvoids(divergence, route, usual),
            RetryStory.of(divergence, usual)));
  }

  /**
   * Returns a condition on a setting or on unseen code whose other way sends the same in a retry.
   */
  private Optional<Site> settingThatAvoids(
      Divergence divergence, BranchChoices route, Redelivery usual) {
    List<Choice> onStoredState = usual.retry().choicesBeyond(usual.first());
    return Stream.concat(usual.retry().choices().stream(), usual.first().choices().stream())
        .distinct()
        .filter(choice -> choice.kind() == Choice.Kind.OPAQUE && !onStoredState.contains(choice))
        .limit(MOST_TURNS)
        .filter(choice -> deliversAlike(divergence.call(), route, route.against(choice)))
        .map(Choice::site)
        .findFirst();
  }

  /**
   * Returns whether a retry reads anything that its first run has written. The search has mostly
   * made these two runs already, whereas those that note their outputs are new work.
   */
  private boolean retryMeetsStoredState(Scenario first) {
    return beforeKafkaCommit(runner.run(first))
        .filter(state -> !runner.run(first.after(state)).sightings().isEmpty())
        .isPresent();
  }

  /**
   * Returns whether the other route makes this send or a call in its place, as to an outbox, and
   * its usual retry differs in nothing.
   */
  private boolean deliversAlike(Step send, BranchChoices route, BranchChoices other) {
    Set<Step> work = runner.expect(route).counts().keySet();
    Set<Step> instead = runner.expect(other).counts().keySet();
    boolean replacesSend =
        !work.containsAll(instead)
            && work.stream()
                .allMatch(step -> instead.contains(step) || step.site().equals(send.site()));
    return (instead.contains(send) || replacesSend)
        && waysOn(other, any -> true).stream()
            .limit(1)
            .allMatch(usual -> usual.divergences().isEmpty());
  }
}
