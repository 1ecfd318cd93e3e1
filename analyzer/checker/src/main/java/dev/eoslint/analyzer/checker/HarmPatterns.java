package dev.eoslint.analyzer.checker;

import dev.eoslint.analyzer.checker.Diagnosis.Blame;
import dev.eoslint.analyzer.checker.Violation.Cause;
import dev.eoslint.analyzer.checker.machine.RunEvent;
import dev.eoslint.analyzer.checker.machine.RunEvent.Detail;
import dev.eoslint.analyzer.checker.machine.RunEvent.Kind;
import dev.eoslint.analyzer.checker.program.Step;
import dev.eoslint.analyzer.model.Site;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Finds the delivery errors that show in the order of a run's events, and not in how often a send
 * or write has happened. They are a transaction that commits partial output, a commit while the
 * record waits in a queue, an inverted duplicate check, and an idempotency key that different
 * requests share.
 */
final class HarmPatterns {
  private static final Trigger[] TRIGGERS = Trigger.values();

  private HarmPatterns() {}

  /** The event that a pattern starts from. */
  private enum Trigger {
    HANDLED_IN_TRANSACTION(Kind.CAUGHT, History.with(Detail.IN_KAFKA_TRANSACTION)),
    QUEUED(Kind.HELD, History.with(Detail.DRAINED)),
    KEY_SHARED(Kind.KEY_SHARED, any -> true);

    private final Kind kind;
    private final Predicate<RunEvent> detail;

    Trigger(Kind kind, Predicate<RunEvent> detail) {
      this.kind = kind;
      this.detail = detail;
    }

    boolean matches(RunEvent event) {
      return event.kind() == kind && detail.test(event);
    }

    Predicate<RunEvent> of(int record) {
      return event -> matches(event) && event.concerns(record);
    }
  }

  /**
   * Returns whether {@link #partialOutput}, {@link #queued} or {@link #sharedKeys} can find a harm
   * for any record. Most histories have none of their events, which one pass shows.
   */
  static boolean mayMatch(History history) {
    for (RunEvent event : history.events()) {
      for (Trigger trigger : TRIGGERS) {
        if (trigger.matches(event)) {
          return true;
        }
      }
    }
    return false;
  }

  /** An error handler ends a failure inside the transaction, which commits the earlier sends. */
  static Optional<Harm> partialOutput(int record, History history) {
    int size = history.events().size();
    int handled = history.first(0, size, Trigger.HANDLED_IN_TRANSACTION.of(record));
    if (handled < 0) {
      return Optional.empty();
    }
    int output =
        history.first(
            handled,
            history.first(
                handled, size, History.is(Kind.CAUGHT).and(History.with(Detail.BY_CONTAINER))),
            History.is(Kind.DONE, record).and(History.with(Detail.IN_KAFKA_TRANSACTION)));
    return output < 0
        ? Optional.empty()
        : Optional.of(
            new Harm(
                new Blame(
                    Cause.HANDLED_IN_TRANSACTION,
                    history.at(handled).site(),
                    history.at(output).site()),
                Objects.requireNonNull(history.at(output).step()),
                record,
                history));
  }

  /**
   * The thread that drains a queue is not in the program, and nothing makes a commit wait for it.
   */
  static Optional<Harm> queued(int record, History history) {
    int commit = history.first(0, history.events().size(), History.is(Kind.PASSED, record));
    int held = history.last(0, commit, Trigger.QUEUED.of(record));
    if (held < 0 || history.first(0, commit, History.is(Kind.DONE, record)) >= 0) {
      return Optional.empty();
    }
    Site site = history.at(held).site();
    Step taking =
        new Step(
            site,
            List.of(),
            "the processing of the queued record",
            false,
            new Step.Unseen(true, List.of(), List.of()));
    return Optional.of(
        new Harm(
            new Blame(Cause.BUFFERED, site, history.at(commit).site()), taking, record, history));
  }

  /** A duplicate check is the wrong way round if some work only happens on a redelivery. */
  static List<Harm> inverted(
      Expectation expected, int record, Map<Step, Integer> counts, History history) {
    int size = history.events().size();
    int redelivery = history.last(0, size, History.is(Kind.DELIVERED, record));
    if (redelivery == history.first(0, size, History.is(Kind.DELIVERED, record))) {
      return List.of();
    }
    Optional<Step> claim =
        expected.counts().keySet().stream()
            .filter(step ->
                step.action() instanceof Step.Access access
                    && access.check() != null
                    && access.check().claims())
            .findFirst()
            .filter(check ->
                expected.counts().keySet().stream()
                    .allMatch(step ->
                        step.equals(check)
                            || history.first(redelivery, size, History.is(Kind.DONE, record, step))
                                >= 0));
    int found = history.first(redelivery, size, History.is(Kind.FOUND));
    // If an earlier lookup has found something, the further work may be due to that.
    if (claim.isEmpty() || (found >= 0 && !claim.get().equals(history.at(found).step()))) {
      return List.of();
    }
    Blame blame = new Blame(Cause.INVERTED_CHECK, claim.get().site(), claim.get().site());
    int marked = history.first(0, size, History.is(Kind.DONE, record, claim.get()));
    History untilMark = new History(history.events().subList(0, marked + 1));
    return counts.keySet().stream()
        .filter(step -> step.isWork() && !expected.possible().contains(step))
        .map(step -> new Harm(blame, step, record, untilMark))
        .toList();
  }

  /** A service drops a request that has the idempotency key of an earlier, different one. */
  static List<Harm> sharedKeys(int record, History history) {
    List<Harm> harms = new ArrayList<>();
    for (RunEvent event : history.events()) {
      if (event.step() != null && Trigger.KEY_SHARED.matches(event) && event.concerns(record)) {
        harms.add(
            new Harm(
                new Blame(Cause.SHARED_KEY, event.site(), event.site()),
                event.step(),
                record,
                new History(history.events().subList(0, history.events().indexOf(event) + 1))));
      }
    }
    return harms;
  }
}
