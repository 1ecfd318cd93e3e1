package dev.eoslint.analyzer.dialect.reactorkafka;

import dev.eoslint.analyzer.facts.Fork;
import dev.eoslint.analyzer.facts.Operation;
import dev.eoslint.analyzer.facts.ReactiveChain;
import dev.eoslint.analyzer.facts.TracedStep;
import dev.eoslint.analyzer.facts.Wording;
import dev.eoslint.analyzer.facts.Wording.Mistake;
import dev.eoslint.analyzer.model.Explanation;
import dev.eoslint.analyzer.model.Site;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Describes the chain of a receiver in terms that fit any reactive framework.
 *
 * <p>Source: {@code CommittableBatch}, which commits the offset that was acknowledged last.
 */
record ChainDescription(Reception reception, List<TracedStep> work) {

  static final String LOST = "A failure or a crash loses the records that are not processed yet.";
  static final String ACKNOWLEDGE_LAST =
      "acknowledge each record after it has been processed, with doOnSuccess() inside concatMap().";

  private static final Explanation EARLY =
      Explanation.ofFix("Move the call: " + ACKNOWLEDGE_LAST).withWhy(LOST);
  private static final Explanation DETACHED =
      Explanation.of(
          "The chain starts to process a record and commits its offset without waiting.",
          LOST,
          "Return the publisher that processes the record from concatMap(), and acknowledge only after it has completed.");
  private static final Explanation OUT_OF_ORDER =
      Explanation.of(
          "Records are processed concurrently and acknowledged out of order.",
          "A later record commits past an unfinished one, which a failure or a crash then loses.",
          "Use concatMap(), per partition after groupBy() if needed.");

  ReactiveChain chain() {
    return new ReactiveChain(
        work,
        reception.source.mode() == Reception.Mode.MANUAL
            ? reception.acknowledgments.stream().map(this::describe).toList()
            : List.of(),
        reception.handlers.values().stream().map(this::describe).toList(),
        Stream.concat(
                work.stream(), reception.trace.steps(it -> it.isWork() && taskOf(it).isPresent()))
            .flatMap(this::detached)
            .toList(),
        work.stream().anyMatch(step -> reception.forkOf(step).isEmpty()),
        Wording.NEUTRAL
            .with(Mistake.ACKNOWLEDGED_BEFORE_WORK, EARLY)
            .with(Mistake.HANDED_OFF, DETACHED)
            .with(Mistake.ACKNOWLEDGED_OUT_OF_ORDER, OUT_OF_ORDER));
  }

  private ReactiveChain.Acknowledgment describe(Reception.Acknowledgment ack) {
    Optional<Site> reordering =
        reception.source.defersCommits() ? Optional.empty() : ack.context().reorderedBy();
    return new ReactiveChain.Acknowledgment(
        ack.step(), ack.frame(), ack.context().merge(), reordering);
  }

  private ReactiveChain.Handler describe(ErrorHandler handler) {
    Explanation words =
        handler.kind() == ReactiveChain.Handler.Kind.SWALLOWS
            ? skipped(handler.operator() + "() only logs the failure of a record")
            : Explanation.ofFix(
                    "Acknowledge in doOnSuccess(), not in %s().".formatted(handler.operator()))
                .withWhy("Its offset is committed, so the record is not read again.");
    return new ReactiveChain.Handler(handler.function(), handler.kind(), handler::covers, words);
  }

  private Explanation skipped(String cause) {
    boolean transactional = reception.source.mode() == Reception.Mode.EXACTLY_ONCE;
    return Explanation.of(
        cause + ", so the record is skipped.",
        "The receiver goes on, and %s commits past the record."
            .formatted(transactional ? "the transaction" : "the next acknowledgment"),
        "Send the record to a dead-letter topic, or let the error end the chain and resubscribe with retryWhen().");
  }

  private Stream<ReactiveChain.Detached> detached(TracedStep step) {
    return reception.forkOf(step).or(() -> taskOf(step)).stream()
        .map(fork -> new ReactiveChain.Detached(step, fork));
  }

  private Optional<Site> taskOf(TracedStep step) {
    return step.task()
        .map(Fork::site)
        .filter(reception.tasks::contains)
        .filter(task ->
            !reception.trace.has(wait -> wait.is(Operation.Basic.WAIT) && wait.id() > step.id()));
  }
}
