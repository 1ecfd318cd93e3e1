package dev.eoslint.analyzer.dialect.reactorkafka;

import dev.eoslint.analyzer.facts.FlowFact;
import dev.eoslint.analyzer.facts.ScopeFact;
import dev.eoslint.analyzer.facts.TracedStep;
import dev.eoslint.analyzer.model.Claim;
import dev.eoslint.analyzer.model.DeliveryHazard;
import dev.eoslint.analyzer.model.DeliveryHazard.ProvenHarm;
import dev.eoslint.analyzer.model.Explanation;
import dev.eoslint.analyzer.model.FailureHandler;
import dev.eoslint.analyzer.model.Grounds;
import dev.eoslint.analyzer.model.Site;
import java.util.List;
import java.util.Optional;

/** States for the verdicts how a receiver commits offsets, treats failures and confirms sends. */
record ReceptionClaims(
    Reception reception, List<DeliveryHazard> hazards, ReceptionTransactions transactions) {

  void state() {
    FlowFact flow = reception.flow;
    Site receive = reception.source.site();
    stateCommit(flow, receive);
    if (reception.source.mode() == Reception.Mode.AT_MOST_ONCE) {
      flow.state(
          Claim.Failure.SKIPPED, receive, "The offset of a failed record is already committed.");
    } else {
      stateFailure(flow, receive);
    }
    reception.commits.forEach((commit, inTurn) -> {
      if (!inTurn) {
        open(
            commit,
            "This commit can be skipped, follow a failure, or run while another poll is processed.",
            "Append the commit to the sends of each poll, inside concatMap().");
      }
    });
    reception.outputs.forEach(output -> stateOutput(flow, output));
    for (DeliveryHazard hazard : hazards) {
      // The verdicts read the other hazards themselves, or through the claim on failures.
      if (!((hazard instanceof ProvenHarm harm && harm.kind() == ProvenHarm.Kind.SWALLOWED)
          || hazard instanceof DeliveryHazard.AcknowledgmentMismatch)) {
        hazard
            .explanation()
            .message()
            .ifPresent(text ->
                flow.note(
                    Grounds.broken(
                        Grounds.Harm.LOSS,
                        hazard.site(),
                        text.replace(Explanation.SEND, "A send"))));
      }
    }
    reception.deliberateAborts.forEach(abort ->
        open(
            abort,
            "The chain may go on after this abort, and the receiver does not seek back.",
            "Signal an error after the abort, and resubscribe."));
    reception.sharing.forEach((site, operator) ->
        open(
            site,
            "%s() goes on receiving while a subscriber is missing or has failed."
                .formatted(operator),
            "Give each subscriber a receiver of its own, or review the chain manually."));
    if (!reception.hasSubscriber()) {
      open(
          receive,
          "The chain leaves the analyzed code before anything subscribes to it.",
          "Subscribe where the chain is built, or review the rest of it manually.");
    }
    reception.unknownOperators.forEach((site, operator) ->
        open(
            site,
            "It is not known which records %s() lets through, or in which order."
                .formatted(operator),
            "Review the chain manually."));
  }

  private void stateCommit(FlowFact flow, Site receive) {
    switch (reception.source.mode()) {
      case AT_MOST_ONCE ->
          flow.state(
              Claim.Commit.BEFORE_PROCESSING,
              receive,
              "The receiver commits each offset before it emits the record.");
      case AUTO -> {
        flow.state(
            Claim.Commit.AFTER_PROCESSING,
            receive,
            "The receiver acknowledges the records of a poll after it has emitted them.");
        reception.awaited.keySet().stream()
            .findFirst()
            .filter(any -> hazards.isEmpty())
            .ifPresent(function ->
                open(
                    function,
                    "The receiver does not wait for asynchronous processing before it acknowledges.",
                    "Use receive() and acknowledge after processing."));
      }
      case MANUAL ->
          reception.acknowledgments.stream()
              .filter(ack -> !ack.frame().handlesException())
              .findFirst()
              .ifPresent(ack -> {
                flow.state(
                    Claim.Commit.AFTER_PROCESSING,
                    ack.step().site(),
                    "The chain acknowledges each record.");
                doubtAcknowledgments();
              });
      case EXACTLY_ONCE ->
          reception.commits.keySet().stream()
              .findFirst()
              .ifPresent(commit ->
                  flow.state(
                      Claim.Commit.IN_TRANSACTION,
                      receive,
                      "receiveExactlyOnce() adds the offsets of each poll to the transaction that the chain commits."));
    }
  }

  /** What is too uncertain for a finding still rules out a guarantee. */
  private void doubtAcknowledgments() {
    if (!hazards.isEmpty()) {
      return;
    }
    List<TracedStep> work = reception.work();
    for (Reception.Acknowledgment ack : reception.acknowledgments) {
      if (ack.context().reorderedBy().isPresent() && !reception.source.defersCommits()) {
        open(
            ack.step().site(),
            "Records may be acknowledged out of order.",
            "Use concatMap(), or set maxDeferredCommits().");
      } else if (!ack.frame().handlesException()
          && work.stream().anyMatch(step -> step.follows(ack.step()))) {
        open(
            ack.step().site(),
            "Part of the processing runs after the record is acknowledged.",
            "Acknowledge the record last.");
      }
    }
    reception.outputs.stream()
        .filter(output -> output.merged() && !reception.source.defersCommits())
        .findFirst()
        .ifPresent(output ->
            open(
                output.step().site(),
                "Sends to different partitions complete in any order, so their records may be acknowledged out of order.",
                "Set maxDeferredCommits() on the ReceiverOptions."));
  }

  private void stateFailure(FlowFact flow, Site receive) {
    reception.forks.stream()
        .findFirst()
        .filter(any -> hazards.isEmpty())
        .ifPresent(fork ->
            open(
                fork,
                "The chain does not wait for this subscription and does not see its failure.",
                "Return its publisher from concatMap()."));
    Optional<Site> abort = transactions.skippingAbort();
    Optional<ErrorHandler> ending =
        reception.handlers.values().stream()
            .filter(handler ->
                handler.operator().equals("onErrorContinue")
                    || reception.resuming.contains(handler.chain().code()))
            .findFirst();
    Optional<ProvenHarm> swallowed =
        hazards.stream()
            .filter(ProvenHarm.class::isInstance)
            .map(ProvenHarm.class::cast)
            .filter(harm -> harm.kind() == ProvenHarm.Kind.SWALLOWED)
            .findFirst();
    if (abort.isPresent()) {
      flow.state(
          Claim.Failure.SKIPPED,
          abort.get(),
          "The chain goes on after an abort, so the next transaction commits past the aborted records.");
    } else if (swallowed.isPresent()) {
      boolean retried = swallowed.get().context().equals(Optional.of(FailureHandler.NO_RECOVERER));
      flow.state(
          retried ? Claim.Failure.RETRIED_THEN_SKIPPED : Claim.Failure.SKIPPED,
          swallowed.get().site(),
          retried
              ? "A record is skipped when its retries are used up."
              : "A failed record is skipped.");
    } else if (ending.isPresent()) {
      open(
          ending.get().function(),
          "%s() decides what becomes of a failed record.".formatted(ending.get().operator()),
          "Check that it keeps the record, as in a dead-letter topic.");
    } else if (reception.acknowledgments.stream()
        .noneMatch(ack -> ack.frame().handlesException())) {
      flow.state(
          Claim.Failure.REDELIVERED,
          receive,
          "A failure ends the chain, and the next subscription starts at the committed offset.");
    }
  }

  private void stateOutput(FlowFact flow, Reception.Output output) {
    TracedStep step = output.step();
    boolean withOffsets =
        output
            .transaction()
            .filter(transaction -> transaction.begin().equals(reception.source.site()))
            .isPresent();
    boolean sameSender =
        output.producer().isPresent()
            && output.transaction().flatMap(ScopeFact::producer).isPresent();
    if (reception.forkOf(step).isPresent()) {
      flow.writes(
          step.site(),
          step.topic(),
          output.producer(),
          Claim.Confirmation.IGNORED,
          "The chain does not wait for the send.");
    } else if (withOffsets && sameSender) {
      flow.writes(
          step.site(),
          step.topic(),
          output.producer(),
          Claim.Confirmation.IN_TRANSACTION,
          "The sender of the transaction sends the record.");
    } else if (!withOffsets
        && output.reportsFailure().orElse(false)
        && (output.transaction().isPresent()
            || output.producer().stream().allMatch(producer -> producer.identities().isEmpty()))) {
      flow.writes(
          step.site(),
          step.topic(),
          output.producer(),
          Claim.Confirmation.AWAITED,
          "The chain goes on only after the broker has the record.");
    } else {
      flow.writes(step.site(), step.topic(), output.producer(), Optional.empty());
    }
  }

  private void open(Site site, String reason, String remedy) {
    boolean transactional = reception.source.mode() == Reception.Mode.EXACTLY_ONCE;
    reception.flow.note(
        Grounds.open(
            transactional ? Grounds.Doubt.LOSS_AND_DUPLICATE : Grounds.Doubt.LOSS,
            site,
            reason,
            remedy));
  }
}
