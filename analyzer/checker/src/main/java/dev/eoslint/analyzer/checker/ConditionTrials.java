package dev.eoslint.analyzer.checker;

import dev.eoslint.analyzer.checker.Violation.Cause;
import dev.eoslint.analyzer.checker.machine.Choice;
import dev.eoslint.analyzer.checker.machine.Run;
import dev.eoslint.analyzer.checker.machine.RunEvent;
import dev.eoslint.analyzer.checker.machine.Scenario;
import dev.eoslint.analyzer.checker.program.Step;
import dev.eoslint.analyzer.model.Site;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

/**
 * Decides whether a loss or duplicate that the model checker has found is certain, or rests on
 * something that the sources do not show, such as an unknown offset or a condition on a setting. To
 * test a condition, it runs the scenario again with the other outcome and sees whether the problem
 * goes away.
 *
 * @param withinBudget whether the search may try another run
 */
record ConditionTrials(ScenarioRunner runner, BooleanSupplier withinBudget) {

  /**
   * Returns what keeps a harm from being certain: an unknown operand, or a condition that avoids
   * it.
   */
  Optional<Site> doubtOf(Harm harm, Scenario scenario, Run run) {
    Optional<Site> unknown =
        Stream.concat(
                run.doubts().entrySet().stream()
                    .filter(doubt -> !doubt.getValue().onlyHidesHarm())
                    .filter(doubt ->
                        doubt.getValue() != Run.Doubt.UNKNOWN_OFFSETS
                            || !skipsWhateverIsCommitted(harm))
                    .map(Map.Entry::getKey),
                harm.history().events().stream()
                    .filter(event ->
                        harm.blame().cause().loses()
                            && !isRelayed(harm, scenario)
                            && event.detail() == RunEvent.Detail.GUESSED
                            && event.concerns(harm.record()))
                    .map(RunEvent::site))
            .findFirst();

    if (harm.blame().cause() == Cause.REDELIVERED && harm.step().action() instanceof Step.Send) {
      // Outside a transaction, no condition keeps a crash from repeating a send.
      return unknown;
    } else if (restsOnGuessedRetry(harm, run) || (runner.isTask() && mayBeInBatch(harm))) {
      return Optional.of(harm.step().site());
    }
    return unknown
        .or(() -> run.keptFailure().filter(site -> harm.blame().cause() == Cause.SWALLOWED))
        .or(() ->
            run.choices().stream()
                .filter(choice ->
                    isUncertain(choice, harm, scenario)
                        && avoidsAgainst(choice, harm, scenario, new HashSet<>()))
                .map(Choice::site)
                .findFirst());
  }

  /** Only a seek could make the position after an abort depend on the committed offsets. */
  private static boolean skipsWhateverIsCommitted(Harm harm) {
    return harm.blame().cause() == Cause.NOT_REWOUND
        && harm.history().events().stream().noneMatch(History.is(RunEvent.Kind.SOUGHT));
  }

  /**
   * A sink task may serialize a batch into one payload, and the search then loses track of its
   * records. So a write between the delivery and the commit may have covered the record.
   */
  private static boolean mayBeInBatch(Harm harm) {
    History history = harm.history();
    int commit =
        history.first(0, history.events().size(), History.is(RunEvent.Kind.PASSED, harm.record()));
    int taken =
        history.last(
            0,
            commit,
            History.is(RunEvent.Kind.DELIVERED, harm.record())
                .or(History.is(RunEvent.Kind.HELD, harm.record())));
    return (harm.blame().cause() == Cause.UNPROCESSED || harm.blame().cause() == Cause.BUFFERED)
        && history.first(
                taken,
                commit,
                History.is(RunEvent.Kind.DONE).and(event -> harm.step().equals(event.step())))
            >= 0;
  }

  /**
   * The other arm of {@code a || b} takes both operands, and the second is only asked then.
   *
   * @param turned the operands that have been turned before
   */
  private boolean avoidsAgainst(Choice choice, Harm harm, Scenario scenario, Set<Long> turned) {
    if (!withinBudget.getAsBoolean()) {
      return true;
    }
    Scenario other = scenario.with(scenario.route().against(choice));
    turned.add(choice.symbol());
    // A handler that passes failures on may end the run at an earlier record than the harmed one.
    boolean rethrows =
        runner.run(scenario).asksInHandler(choice.symbol())
            && !runner.run(scenario).shows(Run.Trait.LISTENER_THREW)
            && runner.run(other).shows(Run.Trait.LISTENER_THREW);
    return rethrows
        || avoids(harm, other)
        || runner.run(other).choices().stream()
            .filter(next -> next.kind() == Choice.Kind.OPAQUE && next.site().equals(choice.site()))
            .filter(next -> !turned.contains(next.symbol()))
            .findFirst()
            .filter(next -> avoidsAgainst(next, harm, other, turned))
            .isPresent();
  }

  /**
   * Returns whether the early mark is the last write of an outbox relay. That write must take the
   * row out of the relay's query, or the row would be sent forever, so this is no guess.
   */
  private boolean isRelayed(Harm harm, Scenario scenario) {
    if (runner.consumes() || harm.blame().cause() != Cause.MARKED_EARLY) {
      return false;
    }
    return runner.run(runner.alone(scenario.route())).events().stream()
        .filter(History.is(RunEvent.Kind.DONE))
        .map(RunEvent::step)
        .filter(step ->
            step != null
                && step.action() instanceof Step.Access access
                && access.repetition() != Step.Repetition.READS)
        .reduce((earlier, later) -> later)
        .filter(last -> last.site().equals(harm.blame().other()))
        .isPresent();
  }

  /**
   * Returns whether the other way of a condition may be the only real one. Besides opaque
   * conditions, that holds for one on content that only a redelivery meets: it may ask the stored
   * row what the first delivery asked the record, and so always get the same answer.
   */
  private boolean isUncertain(Choice choice, Harm harm, Scenario scenario) {
    return choice.kind() == Choice.Kind.OPAQUE
        || (choice.kind() == Choice.Kind.CONTENT
            && harm.blame().cause() == Cause.MARKED_EARLY
            && !runner.run(runner.scenario(scenario.route())).asks(choice.symbol()));
  }

  private static long aborts(List<RunEvent> events) {
    return events.stream()
        .filter(
            History.is(RunEvent.Kind.ABORTED)
                .and(History.with(RunEvent.Detail.IN_KAFKA_TRANSACTION)))
        .count();
  }

  private boolean avoids(Harm harm, Scenario other) {
    Run run = runner.run(other);
    if (harm.blame().cause() == Cause.UNPROCESSED
        && aborts(run.events()) > aborts(harm.history().events())) {
      // The condition decides between commit and abort, so it may detect the unprocessed record.
      return true;
    }
    boolean fatal = harm.blame().cause() == Cause.NOT_REWOUND && run.end() == Run.End.THREW;
    return !fatal
        && runner.expect(other.route()).counts().containsKey(harm.step())
        && other.faults().stream()
            .allMatch(fault ->
                run.struck().contains(fault)
                    || (fault.step() != null && fault.step().action() instanceof Step.Client))
        && !runner
            .harms(other)
            .any(same ->
                same.step().equals(harm.step()) && same.blame().cause() == harm.blame().cause());
  }

  /** Returns whether a second copy is only sent if a policy that is not known retries. */
  private static boolean restsOnGuessedRetry(Harm harm, Run run) {
    Cause cause = harm.blame().cause();
    return run.shows(Run.Trait.GUESSES_RETRY)
        && (cause == Cause.RETRIED_IN_TRANSACTION || cause == Cause.RECOMMITTED);
  }
}
