package dev.eoslint.analyzer.pipeline.decision;

import dev.eoslint.analyzer.checker.Violation;
import dev.eoslint.analyzer.checker.Violation.Cause;
import dev.eoslint.analyzer.checker.program.Step.Binding;
import dev.eoslint.analyzer.checker.program.Step.Send;
import dev.eoslint.analyzer.dialect.delivery.Producers;
import dev.eoslint.analyzer.dialect.delivery.Relays;
import dev.eoslint.analyzer.engine.query.Syntax;
import dev.eoslint.analyzer.facts.EvidentHarms;
import dev.eoslint.analyzer.facts.Operation;
import dev.eoslint.analyzer.facts.TracedStep;
import dev.eoslint.analyzer.facts.TransactionBoundary;
import dev.eoslint.analyzer.facts.Wording.Mistake;
import dev.eoslint.analyzer.model.DeliveryHazard;
import dev.eoslint.analyzer.model.DeliveryHazard.SplitWrite;
import dev.eoslint.analyzer.model.Explanation;
import dev.eoslint.analyzer.pipeline.program.FlowCode;
import dev.eoslint.analyzer.pipeline.search.Search;
import java.util.List;
import java.util.Optional;

/**
 * Relates a lost send to the database writes of the same code, where that code only produces and
 * consumes nothing. It recognizes a dual write, and an outbox relay that marks a row as sent before
 * Kafka has the record.
 */
record DualWrites(FlowCode code, Search search) {
  /**
   * Sending first is right for a relay, but here it would announce a change that may never be made.
   */
  private static final Explanation CHANGE_BEFORE_COMMIT =
      Explanation.of(
          "Database change commits before the Kafka transaction that announces it.",
          "If the Kafka commit fails, the change stays. A repeated call finds it and sends nothing.",
          "If its readers drop duplicates, send the record also when the change is already there, under the same id, and have the caller retry. Otherwise, send it from an outbox table.");

  /** The send announces a change, and nothing after it records whether that has happened. */
  boolean followsWrite(Violation lost) {
    List<TracedStep> writes =
        code.events(event -> event.is(Operation.Basic.DATABASE_WRITE))
            .flatMap(event -> event.step().stream())
            .toList();
    return !writes.isEmpty()
        && code.events(event -> event.isSend() && search.isAt(lost.step(), event))
            .flatMap(event -> event.step().stream())
            .allMatch(send -> writes.stream().allMatch(send::follows));
  }

  /** Names the mistake of a sender that settles a row whose record Kafka does not have yet. */
  Optional<DeliveryHazard> ofRelay(Violation lost) {
    if (lost.cause() != Cause.MARKED_EARLY) {
      return Optional.empty();
    }
    Optional<TracedStep> mark =
        code.events(event ->
                event.is(Operation.Basic.DATABASE_WRITE) && event.site().equals(lost.other()))
            .flatMap(event -> event.step().stream())
            .findFirst();
    return code.events(event -> event.isSend() && search.isAt(lost.step(), event))
        .flatMap(event -> event.step().stream())
        .findFirst()
        // A Kafka transaction that commits before the database's is a dual write, unless a relay
        // has it.
        .filter(send -> !send.transactions().kafkaEndsFirst() || Relays.isRelay(send))
        .flatMap(send -> mark.map(write -> hazard(lost, send, write)));
  }

  private static DeliveryHazard hazard(Violation lost, TracedStep send, TracedStep mark) {
    boolean transactional =
        lost.step().action() instanceof Send how && how.binding() != Binding.NONE;
    // Only a relay looks for its rows again. Any other sender has an ordinary dual write.
    boolean relay =
        Relays.isRelay(send)
            || (!send.queries().isEmpty()
                && send.frame().entered().get(0).declaration().parameters().isEmpty());
    if (send.follows(mark)
        && send.transactions().database().isEmpty()
        && !(transactional && !mark.transactions().kafka().isEmpty())) {
      return new SplitWrite(
          send.site(),
          send.topic(),
          mark.site(),
          mark.transactions().database().map(TransactionBoundary::site),
          relay ? SplitWrite.Order.ROW_SETTLED_FIRST : SplitWrite.Order.DATABASE_FIRST,
          false,
          send.frame().path(),
          relay ? Producers.explain(send, Mistake.ROW_SETTLED_BEFORE_SEND) : Explanation.NONE);
    }
    return transactional
        ? new DeliveryHazard.RowSettledBeforeCommit(
            mark.site(),
            send.site(),
            mark.frame().path(),
            relay
                ? Producers.explain(send, Mistake.ROW_SETTLED_BEFORE_COMMIT)
                : CHANGE_BEFORE_COMMIT)
        : EvidentHarms.unconfirmed(
            send.site(),
            send.topic(),
            mark.site(),
            true,
            send.frame().path(),
            Syntax.isAwaited(send.site(), send.frame())
                ? Explanation.ofFix(
                    "Update or delete the row only after this wait has returned normally: in the same task, and not after a failure or a timeout.")
                : Producers.explain(send, Mistake.UNCONFIRMED_ROW));
  }
}
