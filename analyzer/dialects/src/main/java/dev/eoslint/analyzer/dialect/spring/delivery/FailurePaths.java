package dev.eoslint.analyzer.dialect.spring.delivery;

import dev.eoslint.analyzer.dialect.inject.Execution;
import dev.eoslint.analyzer.engine.state.HeapObject.LibraryObject;
import dev.eoslint.analyzer.facts.Delivery;
import dev.eoslint.analyzer.facts.FlowFact;
import dev.eoslint.analyzer.facts.Handling;
import dev.eoslint.analyzer.kafka.KafkaVersion;
import dev.eoslint.analyzer.model.Claim;
import dev.eoslint.analyzer.model.Explanation;
import dev.eoslint.analyzer.model.Grounds;
import dev.eoslint.analyzer.model.Grounds.Doubt;
import dev.eoslint.analyzer.model.Site;
import java.util.Optional;

/**
 * States what the container of a listener does with a failed record.
 *
 * <p>Source: {@code KafkaMessageListenerContainer}, {@code MessagingMessageListenerAdapter}, {@code
 * DefaultErrorHandler} and {@code DefaultAfterRollbackProcessor}.
 *
 * @param version the release of Spring Kafka; an unknown one is taken to be 3.2 or later
 */
record FailurePaths(Optional<KafkaVersion> version) {

  /** Since Spring Kafka 3.2, the container acknowledges when a returned future completes. */
  boolean awaitsResult(ListenerContainer container) {
    return container.returnsFuture() && !container.transactional() && !isBefore(3, 2);
  }

  boolean canStopWhenFenced() {
    return version.filter(known -> known.compareTo(new KafkaVersion(2, 5, 8)) < 0).isEmpty();
  }

  private boolean isBefore(int major, int minor) {
    return version
        .filter(known -> !known.isMinorOrLater(KafkaVersion.of(major, minor)))
        .isPresent();
  }

  void state(
      FlowFact flow,
      Handling handling,
      ListenerContainer container,
      ErrorHandlers.Found handlers,
      Execution at) {
    if (neverRecovers(container, handlers, at)) {
      flow.state(
          Claim.Failure.REDELIVERED,
          container.annotation().site(),
          "Without batchRecoverAfterRollback, a batch that has rolled back is always read again.");
      return;
    }
    stateHandler(flow, container, handlers, at);
    Optional<LibraryObject> handler = handlers.library(at);
    handler
        .flatMap(Classifications::of)
        .or(() ->
            RetryTopics.of(container)
                .filter(any -> handlers.usesRetryTopics())
                .flatMap(RetryTopics::classifier))
        .ifPresent(handling::classifiesBy);
    if (handlers.usesRetryTopics()) {
      handling.retriesCopies(true);
      flow.note(RetryTopics.ofOffsetHeaders(container));
    }
    handling.readsIndex(
        container.batches()
            && (handlers.any()
                ? handler
                    .filter(known -> known.type().simpleName().equals("DefaultErrorHandler"))
                    .isPresent()
                : !container.transactional() && !isBefore(2, 5)));
    if (awaitsResult(container)) {
      stateFailedResult(flow, handling, container, handlers);
    }
    if (isBefore(2, 7) && !container.transactional()) {
      handler
          .flatMap(known -> DeadLetters.of(known, at))
          .flatMap(LibraryObject::creation)
          .ifPresent(site ->
              flow.leavesLossOpen(
                  site,
                  "Before Spring Kafka 2.7, the recoverer does not wait for its dead letter.",
                  "Upgrade Spring Kafka."));
    }
  }

  /**
   * States the default handler as a loss if it never retries, or if the application builds the
   * factory and leaves the handler out. Until 2.8, the default for batches seeks back without end.
   */
  void stateDefault(
      Handling handling,
      ListenerContainer container,
      Optional<Site> factory,
      RecoveryFixes advice) {
    boolean skips =
        isBefore(2, 5) || (factory.isPresent() && !(container.batches() && isBefore(2, 8)));
    if (skips && container.plainInSources()) {
      Explanation words = SpringWording.defaultHandler(!isBefore(2, 5), advice);
      handling.dropsByDefault(
          factory.orElse(container.annotation().site()),
          container.complete()
              ? words
              : words.assuming(
                  "It assumes that no setting outside the sources keeps failed records."));
    }
  }

  static boolean neverRecovers(
      ListenerContainer container, ErrorHandlers.Found handlers, Execution at) {
    return container.transactional()
        && container.batches()
        && (!handlers.any()
            || handlers
                .library(at)
                .filter(it -> it.type().is(ErrorHandlerSemantics.PROCESSOR))
                .isPresent())
        && at.attribute(container.factory(), ErrorHandlerSemantics.RECOVERS_BATCHES)
            .filter(value -> !value.isKnown(false))
            .isEmpty();
  }

  /**
   * A failed future is always acknowledged. That of a record listener is then retried: by retry
   * topics since 3.3, and by any error handler since 4.0.7.
   */
  private void stateFailedResult(
      FlowFact flow, Handling handling, ListenerContainer container, ErrorHandlers.Found handlers) {
    Site site = container.method().declaration().nameSite();
    boolean needsRetryTopics =
        version.filter(known -> known.compareTo(new KafkaVersion(4, 0, 7)) < 0).isPresent();
    boolean retried =
        !container.batches()
            && version.isPresent()
            && (handlers.usesRetryTopics() ? !isBefore(3, 3) : !needsRetryTopics);
    boolean mayUseRetryTopics = handlers.any() && handlers.object().isEmpty();
    if (retried && handlers.usesRetryTopics()) {
      flow.assumes(
          site,
          "The process does not stop between acknowledging a failed future and sending its record to the retry topic.");
    } else if (retried) {
      flow.leavesLossOpen(
          site,
          "The container commits a record whose future fails before it retries it, so a crash during the retries would lose it.",
          "Wait for the result in the listener, and return nothing.");
    } else if (container.annotation().member("errorHandler").isEmpty()
        && (container.batches() || isBefore(3, 3) || (needsRetryTopics && !mayUseRetryTopics))) {
      handling.dropsFailedResult(new Handling.Drop(site, site, SpringWording.FAILED_RESULT));
    } else {
      flow.leavesLossOpen(
          site,
          "It is not known whether this container retries a record whose future fails.",
          "Wait for the result in the listener, and return nothing.");
    }
  }

  private void stateHandler(
      FlowFact flow, ListenerContainer container, ErrorHandlers.Found handlers, Execution at) {
    Site entry = container.annotation().site();
    if (handlers.unbounded().isPresent()
        && handlers.backOff().filter(BackOffs::endless).isPresent()) {
      flow.state(
          Claim.Failure.REDELIVERED,
          handlers.unbounded().get(),
          "The error handler never moves past a failed record.");
    } else if (handlers.usesRetryTopics()
        && RetryTopics.of(container).filter(RetryTopics::lacksDeadLetters).isPresent()) {
      flow.state(
          Claim.Failure.RETRIED_THEN_SKIPPED,
          handlers.described().orElseThrow().site(),
          "A failed record goes through the retry topics, and is then skipped.");
    } else if (handlers.described().isPresent()) {
      stateMeans(flow, handlers.described().get(), handlers.backOff());
    } else if (handlers.unbounded().isPresent()) {
      flow.state(
          Claim.Failure.RETRIED_THEN_SKIPPED,
          handlers.unbounded().get(),
          "The error handler retries a failed record as its back-off says.");
    } else if (handlers.any()) {
      flow.note(
          Grounds.open(
              container.transactional() ? Doubt.LOSS_AND_DUPLICATE : Doubt.LOSS,
              entry,
              "It is not known what the listener's error handler does with a failed record.",
              "Review that it retries or keeps the record, as a DefaultErrorHandler with a dead-letter recoverer does."));
    } else if (isBefore(2, 5) && !container.transactional()) {
      flow.state(
          Claim.Failure.SKIPPED,
          container.ownFactory(at).orElse(entry),
          "Before Spring Kafka 2.5, the default error handler only logs a failed record.");
    } else {
      flow.state(
          Claim.Failure.RETRIED_THEN_SKIPPED,
          container.ownFactory(at).filter(any -> !container.transactional()).orElse(entry),
          "By default, the container tries a failed record 10 times, then logs and skips it.");
    }
  }

  private static void stateMeans(
      FlowFact flow, Delivery.ErrorHandler handler, Optional<BackOffs> backOff) {
    Site site = handler.site();
    switch (handler.means()) {
      case RECOVERER ->
          flow.state(
              Claim.Failure.SET_ASIDE, site, "A record that keeps failing goes to the recoverer.");
      case RETRY_TOPIC ->
          flow.state(Claim.Failure.SET_ASIDE, site, "A failed record goes to a retry topic.");
      case LOGGING_RECOVERER ->
          flow.state(
              Claim.Failure.SKIPPED, site, "The recoverer only logs a record that keeps failing.");
      case NO_RECOVERER ->
          flow.state(
              Claim.Failure.RETRIED_THEN_SKIPPED,
              site,
              backOff.map(BackOffs::describe).orElse("The error handler retries a failed record")
                  + ", then logs and skips it.");
      default ->
          flow.state(Claim.Failure.SKIPPED, site, "The error handler only logs a failed record.");
    }
  }
}
