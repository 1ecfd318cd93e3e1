package dev.eoslint.analyzer.pipeline.decision;

import dev.eoslint.analyzer.checker.Violation;
import dev.eoslint.analyzer.checker.Violation.Cause;
import dev.eoslint.analyzer.checker.program.Step;
import dev.eoslint.analyzer.dialect.delivery.Producers;
import dev.eoslint.analyzer.facts.Delivery;
import dev.eoslint.analyzer.facts.Event;
import dev.eoslint.analyzer.facts.EvidentHarms;
import dev.eoslint.analyzer.facts.Handling;
import dev.eoslint.analyzer.facts.Operation;
import dev.eoslint.analyzer.facts.Wording.Mistake;
import dev.eoslint.analyzer.model.DeliveryHazard.ProvenHarm;
import dev.eoslint.analyzer.model.Explanation;
import dev.eoslint.analyzer.model.FailureHandler;
import dev.eoslint.analyzer.model.HarmContext;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.pipeline.program.FlowCode;
import dev.eoslint.analyzer.pipeline.search.Search;
import dev.eoslint.analyzer.pipeline.suspect.Exemption;
import dev.eoslint.analyzer.pipeline.suspect.SuspectCandidate;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Adapts a loss or duplicate in a framework's listener to that framework. It adds the
 * acknowledgment, error handler or proxy that is involved, and a message and fix in the framework's
 * terms.
 */
record ListenerContext(FlowCode code, Search search, Delivery delivery) {
  private static final Explanation AFTER_COMMIT =
      new Explanation(
          Optional.of(
              "Spring only logs the failure of an after-commit listener, so nothing retries it."),
          Optional.of("The record counts as done, and the event is not published again."),
          Optional.of(
              "Make the call in the record's own listener, or write it to an outbox table in the transaction."));

  private static final Explanation FAILED_FUTURE =
      Explanation.of(
          "Resilience4j turns the failure into a failed future that nothing checks, so the record is skipped.",
          "Under this annotation, a method that returns a future does not throw to its caller.",
          "Call join() on the returned future, and let its exception reach the container.");
  private static final Explanation UNCHECKED_TASK =
      Explanation.of(
          "Listener waits for another thread, but does not check whether its task succeeded.",
          "The wait can end normally although the task has not succeeded, so the record is committed.",
          "Call get() on the future of each task, and let its exception reach the container.");

  private static final Explanation COMMITTED_BEFORE_NACK =
      Explanation.of(
          "Listener calls nack() for a record whose output is committed.",
          "A nack() does not roll the transaction back, so the output is written again when the record returns.",
          "Throw an exception instead.");

  ProvenHarm addTo(ProvenHarm harm, Violation violation, Optional<SuspectCandidate> suspect) {
    Optional<Event> acknowledgment =
        code.events(it -> it.is(Operation.Basic.ACKNOWLEDGE) && it.site().equals(harm.site()))
            .findFirst();
    var committed = new HarmContext.Acknowledgment();
    return switch (violation.cause()) {
      case SWALLOWED -> harm.in(FailureHandler.CATCH, ofHandler(harm, Mistake.SWALLOWED_FAILURE));
      case SWALLOWED_IN_TRANSACTION -> caughtInTransaction(harm);
      case COMMIT_AFTER_FAILURE ->
          acknowledgment.map(it -> acknowledged(harm, violation.step(), it)).orElse(harm);
      case EARLY_COMMIT ->
          acknowledgment.isPresent()
              ? harm.in(committed, of(Mistake.ACKNOWLEDGED_BEFORE_WORK))
              : harm;
      case COMMIT_IN_DATABASE_TRANSACTION ->
          harm.in(committed, of(Mistake.ACKNOWLEDGED_BEFORE_DATABASE_COMMIT));
      case HAND_OFF ->
          harm.in(committed, isAwaited(suspect) ? UNCHECKED_TASK : of(Mistake.HANDED_OFF));
      case OUT_OF_ORDER -> harm.in(committed, of(Mistake.ACKNOWLEDGED_OUT_OF_ORDER));
      case UNCONFIRMED_SEND -> unconfirmed(harm, violation.step());
      case REPLAYED -> code.has(this::isNack) ? harm.in(committed, COMMITTED_BEFORE_NACK) : harm;
      case DROPPED -> dropped(harm);
      case HANDLED_IN_TRANSACTION ->
          delivery.errorHandler().map(it -> handledInTransaction(harm, it)).orElse(harm);
      default -> harm;
    };
  }

  private boolean isNack(Event event) {
    return event.is(Operation.Basic.REPOSITION)
        && !code.trace().recording().visits(event.site(), "nack").isEmpty();
  }

  /**
   * The listener waits for its task, as by closing the executor, and leaves the commit to its
   * container.
   */
  private boolean isAwaited(Optional<SuspectCandidate> task) {
    return task.flatMap(SuspectCandidate::exemption).equals(Optional.of(Exemption.AWAITED))
        && !code.has(event -> event.is(Operation.Basic.ACKNOWLEDGE));
  }

  /**
   * A transaction without a send has no partial output to commit, so the record is only skipped.
   */
  private ProvenHarm caughtInTransaction(ProvenHarm harm) {
    return code.isTransactional() && code.has(Event::isSend)
        ? harm.in(FailureHandler.CATCH, ofHandler(harm, Mistake.SWALLOWED_FAILURE_IN_TRANSACTION))
        : EvidentHarms.skipped(
            harm.site(),
            FailureHandler.CATCH,
            harm.other(),
            ofHandler(harm, Mistake.SWALLOWED_FAILURE));
  }

  /** An acknowledgment that comes before all the work is wrong whether or not that work fails. */
  private ProvenHarm acknowledged(ProvenHarm harm, Step work, Event acknowledgment) {
    return code.events(it -> search.isAt(work, it))
            .allMatch(it -> it.order() > acknowledgment.order())
        ? EvidentHarms.acknowledgedEarly(
            harm.site(), harm.work(), of(Mistake.ACKNOWLEDGED_BEFORE_WORK))
        : EvidentHarms.skipped(
            harm.site(),
            FailureHandler.ACKNOWLEDGMENT,
            harm.other(),
            of(Mistake.ACKNOWLEDGED_FAILURE));
  }

  private ProvenHarm unconfirmed(ProvenHarm harm, Step step) {
    List<Site> handlers =
        search
            .violations()
            .filter(each -> each.cause() == Cause.SWALLOWED && each.step().equals(step))
            .map(Violation::site)
            .distinct()
            .toList();
    return code.events(event -> event.isSend() && event.site().equals(harm.site()))
        .flatMap(event -> event.step().stream())
        .findFirst()
        .map(send ->
            harm.in(
                new HarmContext.Send(send.topic(), delivery.listener(), false, handlers),
                Producers.explain(send, Mistake.UNCONFIRMED_SEND)))
        .orElse(harm);
  }

  /**
   * The framework's default is weighed by what it loses. A handler that the application has chosen
   * is a mistake by itself.
   */
  private ProvenHarm dropped(ProvenHarm harm) {
    Handling handling = code.trace().handling();
    Handling.Drop drop = handling.dropAt(harm.site()).orElse(null);
    if (drop == null) {
      Explanation words = of(Mistake.DROPPED_RECORD);
      return delivery
          .errorHandler()
          .map(it -> EvidentHarms.skipped(it.site(), it.means(), harm.work(), words))
          .orElse(harm);
    }
    return handling.isDefaultAt(harm.site())
        ? harm.in(FailureHandler.DEFAULT_HANDLER, drop.explanation())
        : EvidentHarms.skipped(
            drop.handler(), FailureHandler.LOGGING_HANDLER, harm.work(), drop.explanation());
  }

  private ProvenHarm handledInTransaction(ProvenHarm harm, Delivery.ErrorHandler handler) {
    Mistake mistake =
        handler.means() == FailureHandler.RETRY_TOPIC
            ? Mistake.RETRY_TOPIC_IN_TRANSACTION
            : Mistake.HANDLED_FAILURE_IN_TRANSACTION;
    return EvidentHarms.committedAfterFailure(
        handler.site(), handler.means(), harm.work(), of(mistake));
  }

  private Explanation of(Mistake mistake) {
    return delivery.wording().of(mistake);
  }

  private Explanation ofHandler(ProvenHarm harm, Mistake mistake) {
    return ofProxy(harm.site()).orElse(of(mistake));
  }

  /** Where a proxy takes the failure, there is no handler that could rethrow it. */
  private Optional<Explanation> ofProxy(Site handler) {
    return code.methods().stream()
        .flatMap(method ->
            Stream.concat(
                method.declaration().annotations().stream(),
                method.owner().declaration().annotations().stream()))
        .filter(each -> each.site().equals(handler))
        .findFirst()
        .flatMap(each ->
            switch (each.simpleName()) {
              case "TransactionalEventListener" -> Optional.of(AFTER_COMMIT);
              case "CircuitBreaker", "RateLimiter", "Bulkhead" -> Optional.of(FAILED_FUTURE);
              default -> Optional.empty();
            });
  }
}
