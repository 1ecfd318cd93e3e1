package dev.eoslint.analyzer.dialect.micronaut;

import dev.eoslint.analyzer.facts.ClientFact;
import dev.eoslint.analyzer.facts.FlowFact;
import dev.eoslint.analyzer.model.Claim;
import dev.eoslint.analyzer.model.Explanation;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.symbols.JavaType;
import java.util.Set;

/**
 * States for the verdicts when a listener's offsets are committed, and what becomes of failures.
 */
record ListenerClaims(Listener listener, FlowFact flow, boolean transactional) {

  private static final Set<String> AFTER_RETURN =
      Set.of("SYNC", "ASYNC", "SYNC_PER_RECORD", "ASYNC_PER_RECORD");

  void stateCommit(ClientFact consumer, boolean acknowledges) {
    String strategy = listener.offsetStrategy();
    Site site = listener.siteOf("offsetStrategy");
    if (!consumer.isComplete()) {
      flow.assumes(
          listener.entry(), "No setting from outside the sources changes enable.auto.commit.");
    }
    if (!isAwaited()) {
      flow.leavesLossOpen(
          listener.method().declaration().nameSite(),
          "Micronaut may commit the offset before the asynchronous result of the listener is complete.",
          "Wait for the work inside the listener.");
    }
    if (transactional) {
      flow.state(
          Claim.Commit.IN_TRANSACTION,
          site,
          "The offset strategy SEND_TO_TRANSACTION commits the offset in the transaction.");
    } else if (strategy.equals(Listener.AUTO)
        && consumer.configs().stream().noneMatch(config -> config.mentions("enable.auto.commit"))) {
      flow.state(
          Claim.Commit.AFTER_PROCESSING,
          site,
          "With the offset strategy AUTO, a later poll commits the offset, after the listener has returned.");
    } else if (AFTER_RETURN.contains(strategy)) {
      flow.state(
          Claim.Commit.AFTER_PROCESSING,
          site,
          "The offset strategy %s commits the offset after the listener has returned."
              .formatted(strategy));
    } else if (strategy.equals(Listener.DISABLED) && acknowledges) {
      flow.state(
          Claim.Commit.AFTER_PROCESSING,
          site,
          "With the offset strategy DISABLED, ack() commits the offset.");
    }
    if (listener.controlsConsumer() || (acknowledges && !strategy.equals(Listener.DISABLED))) {
      flow.leavesLossOpen(
          listener.entry(),
          "The listener can seek or commit on its own.",
          "Leave the offsets to the offset strategy.");
    }
  }

  private boolean isAwaited() {
    JavaType result = listener.method().returnType();
    return MicronautTypes.isReactive(result)
        ? Members.of(MicronautTypes.BLOCKING, listener.method(), listener.bean()).isPresent()
        : !MicronautTypes.isFuture(result);
  }

  void stateFailure(ErrorStrategy errors) {
    switch (errors.outcome()) {
      case RETRIES_WITHOUT_END ->
          flow.state(
              Claim.Failure.REDELIVERED,
              errors.site(),
              "The error strategy seeks back to a failed record, practically without end.");
      case UNKNOWN ->
          flow.leavesLossOpen(
              errors.site(),
              "Code of the application or a value from outside decides what becomes of a failed record.",
              "Check that a failed record is retried or kept.");
      default ->
          flow.state(
              errors.outcome() == ErrorStrategy.Outcome.RETRIES_THEN_SKIPS
                  ? Claim.Failure.RETRIED_THEN_SKIPPED
                  : Claim.Failure.SKIPPED,
              errors.site(),
              errors.explanation().flatMap(Explanation::message).orElseThrow());
    }
  }
}
