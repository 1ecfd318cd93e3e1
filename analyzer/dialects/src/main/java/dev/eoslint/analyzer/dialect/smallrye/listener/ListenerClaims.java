package dev.eoslint.analyzer.dialect.smallrye.listener;

import dev.eoslint.analyzer.dialect.mutiny.Recovery;
import dev.eoslint.analyzer.dialect.smallrye.channel.Channel;
import dev.eoslint.analyzer.facts.FlowFact;
import dev.eoslint.analyzer.facts.Operation;
import dev.eoslint.analyzer.facts.ScopeFact;
import dev.eoslint.analyzer.facts.TracedStep;
import dev.eoslint.analyzer.ir.Annotation;
import dev.eoslint.analyzer.model.Claim;
import dev.eoslint.analyzer.model.Site;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** States how a listener's channel commits offsets and treats failures, where that is certain. */
record ListenerClaims(ListenerRun run, FlowFact flow) {

  private static final String FAILURE_STRATEGY = ListenerRun.FAILURE_STRATEGY;

  void state() {
    flow.readBy(run.channel().client());
    run.confirmations().forEach(this::stateOutput);
    stateRecoveries();
    if (!run.channel().isComplete()) {
      flow.assumes(
          run.entry(),
          "No setting from outside the sources changes the commit-strategy, failure-strategy or enable.auto.commit of channel '%s'."
              .formatted(run.channel().name()));
    }
    CommitStrategy strategy = CommitStrategy.assumed(run.channel());
    if (strategy == CommitStrategy.AUTO_COMMIT) {
      flow.state(
          Claim.Commit.REGARDLESS_OF_PROCESSING,
          run.channel().siteOf(CommitStrategy.AUTO_COMMIT_KEY),
          "The consumer auto-commits what it has polled, ahead of the listener.");
      stateFailure();
    } else if (run.isTransactional()) {
      stateTransaction(strategy);
    } else if (strategy.commitsAcknowledged()) {
      stateAcknowledgment(strategy);
      stateFailure();
    } else {
      flow.leavesOpen(
          run.channel().siteOf(CommitStrategy.KEY),
          "The channel is not known to commit acknowledged records.",
          "Use the commit-strategy throttled in every profile.",
          "ack-mode-mismatch");
    }
  }

  /** A recovery around a transaction with the offset comes after the consumer has been reset. */
  private void stateRecoveries() {
    Stream<Site> operators =
        run.work()
            .flatMap(step ->
                Recovery.among(
                    step.frame().scopes().stream()
                        .dropWhile(scope ->
                            run.isInOffsetTransaction(step) && !(scope instanceof ScopeFact))))
            .map(Recovery::site);
    Stream<Site> fallbacks =
        run.work()
            .flatMap(step -> step.frame().entered().stream())
            .flatMap(method -> method.declaration().annotations().stream())
            .filter(annotation -> annotation.simpleName().equals("Fallback"))
            .map(Annotation::site);
    Stream.concat(operators, fallbacks)
        .forEach(site ->
            flow.leavesLossOpen(
                site,
                "A failure can be turned into a success here.",
                "Let the failure reach the channel's failure strategy.",
                "failure-skipped-then-committed"));
  }

  private void stateOutput(TracedStep send, Optional<Claim.Confirmation> confirmation) {
    flow.writes(
        send.site(),
        send.topic(),
        ((Operation.Send) send.operation()).producer(),
        confirmation.map(known -> new Claim(known, send.site(), describe(known))));
  }

  private static String describe(Claim.Confirmation confirmation) {
    return switch (confirmation) {
      case IN_TRANSACTION -> "It is sent in the transaction that commits the offset.";
      case AWAITED -> "The record is acknowledged when the broker has this output.";
      case IGNORED -> "The record is acknowledged before this output is sent.";
    };
  }

  private void stateTransaction(CommitStrategy strategy) {
    ListenerRun.OffsetTransaction first = run.offsetTransactions().get(0);
    Site begin = first.scope().begin();
    if (strategy != CommitStrategy.IGNORE) {
      flow.leavesOpen(
          run.channel().siteOf(CommitStrategy.KEY),
          "The connector may commit offsets outside the transaction.",
          "Set " + run.channel().assignment(CommitStrategy.KEY, "ignore"),
          "consumer-commit-in-transactional-loop");
    } else if (!run.offsetTransactions().stream()
            .allMatch(each -> each.once() && each.scope().begin().equals(begin))
        || run.concurrency().isPresent()
        || run.signature().takesStream()) {
      flow.leavesOpen(
          begin,
          "Several transactions can commit the offsets of one call or one partition.",
          "Process each message or batch in one transaction, in order.",
          "transactional-producer-shared-across-threads");
    } else {
      flow.state(
          Claim.Commit.IN_TRANSACTION,
          begin,
          "KafkaTransactions commits the offset with the output.");
      flow.state(
          Claim.Failure.REDELIVERED,
          begin,
          "After an abort, KafkaTransactions resets the consumer to the committed offsets.");
      stateWorkOutside();
    }
  }

  /** Only a failure inside the transaction resets the consumer. */
  private void stateWorkOutside() {
    boolean skips =
        run.signature().acknowledgment() == Signature.Acknowledgment.POST_PROCESSING
            && !run.channel().hasDefault(FAILURE_STRATEGY, "fail");
    if (skips) {
      flow.assumes(
          run.channel().siteOf(FAILURE_STRATEGY),
          "The listener does not throw before the transaction begins.");
    }
    run.work()
        .filter(step -> !run.isInOffsetTransaction(step))
        .findFirst()
        .ifPresent(step ->
            flow.leavesOpen(
                step.site(),
                "Part of the processing is outside the transaction that commits the offset.",
                "Move it into the function that the transaction runs."));
  }

  private void stateAcknowledgment(CommitStrategy strategy) {
    Signature signature = run.signature();
    Site site = signature.acknowledgmentAnnotation().map(Annotation::site).orElse(run.entry());
    Site setting = run.channel().siteOf(CommitStrategy.KEY);
    if (signature.acknowledgment() == Signature.Acknowledgment.PRE_PROCESSING) {
      flow.state(
          Claim.Commit.REGARDLESS_OF_PROCESSING,
          site,
          "The record is acknowledged before the call, and its offset is committed at some later time.");
    } else if (strategy == CommitStrategy.LATEST && IncomingSettings.unordered(run).isPresent()) {
      flow.state(
          Claim.Commit.REGARDLESS_OF_PROCESSING,
          setting,
          "The strategy latest commits past records that are still being processed.");
    } else if (strategy == CommitStrategy.LATEST
        && (run.passesMessageOn() || !signature.mediator().outputs().isEmpty())) {
      flow.leavesOpen(
          setting,
          "Sends can complete out of order, and the strategy latest then commits past one.",
          "Set " + run.channel().assignment(CommitStrategy.KEY, "throttled"));
    } else if (signature.acknowledgment() == Signature.Acknowledgment.POST_PROCESSING) {
      flow.state(
          Claim.Commit.AFTER_PROCESSING,
          site,
          "The record is acknowledged when the listener and its output have completed.");
    } else if (acknowledgesLast()) {
      flow.state(Claim.Commit.AFTER_PROCESSING, site, "The listener acknowledges after its work.");
    } else {
      flow.leavesOpen(
          site,
          "The sources do not show that the listener acknowledges each record after processing it.",
          "Take the payload instead of the Message, so that SmallRye acknowledges it.",
          "ack-mode-mismatch");
    }
  }

  private boolean acknowledgesLast() {
    List<TracedStep> acknowledgments = run.trace().steps(Operation.Basic.ACKNOWLEDGE).toList();
    return (run.passesMessageOn() || !acknowledgments.isEmpty())
        && !run.forks()
        && acknowledgments.stream()
            .noneMatch(ack ->
                ack.frame().handlesException()
                    || run.work().anyMatch(step -> step.follows(ack))
                    // An acknowledgment inside a database transaction precedes its commit.
                    || ack.transactions().database().isPresent());
  }

  private void stateFailure() {
    Channel channel = run.channel();
    Site site = channel.siteOf(FAILURE_STRATEGY);
    switch (channel.assumedValue(FAILURE_STRATEGY, "fail").orElse("")) {
      case "fail" ->
          flow.state(
              Claim.Failure.REDELIVERED,
              site,
              "A failure stops the channel, and the record is read again after a restart.");
      case "dead-letter-queue", "delayed-retry-topic" ->
          run.retriesWithoutDeadLetters()
              .ifPresentOrElse(
                  strategy ->
                      flow.state(
                          Claim.Failure.RETRIED_THEN_SKIPPED,
                          strategy,
                          "A record whose retries are used up is logged and acknowledged."),
                  () ->
                      flow.state(
                          Claim.Failure.SET_ASIDE,
                          site,
                          "A failed record is sent to another topic."));
      case "ignore" ->
          flow.state(Claim.Failure.SKIPPED, site, "A failed record is logged and acknowledged.");
      default ->
          flow.leavesOpen(
              site,
              "The failure strategy of the channel is not known.",
              "Use one built-in failure-strategy in every profile.");
    }
  }
}
