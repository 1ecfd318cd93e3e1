package dev.eoslint.analyzer.dialect.flow;

import dev.eoslint.analyzer.checker.Violation;
import dev.eoslint.analyzer.checker.Violation.Cause;
import dev.eoslint.analyzer.checker.program.Step;
import dev.eoslint.analyzer.dialect.delivery.Producers;
import dev.eoslint.analyzer.facts.Delivery;
import dev.eoslint.analyzer.facts.FactCollector;
import dev.eoslint.analyzer.facts.Operation;
import dev.eoslint.analyzer.facts.Transactions;
import dev.eoslint.analyzer.facts.Wording;
import dev.eoslint.analyzer.facts.Wording.Mistake;
import dev.eoslint.analyzer.model.DeliveryHazard;
import dev.eoslint.analyzer.model.DeliveryHazard.SwallowedFailure.Means;
import dev.eoslint.analyzer.model.Explanation;
import dev.eoslint.analyzer.model.Site;
import java.util.Optional;

/** States the violations of a listener as hazards, in the words of its framework. */
record ListenerFindings(FlowCode code, Search search, FactCollector facts) {
  /** Returns whether there is a hazard for the violation. */
  boolean report(Violation violation, Delivery delivery) {
    Site site = violation.site();
    Step step = violation.step();
    Wording wording = delivery.wording();
    boolean byContainer =
        search.pipeline().flatMap(Search.Part::container).orElseThrow().commitsAhead();
    boolean acknowledges =
        code.has(event -> event.is(Operation.Basic.ACKNOWLEDGE) && event.site().equals(site));
    switch (violation.cause()) {
      case SWALLOWED ->
          swallowed(violation, Means.CATCH, false, wording.of(Mistake.SWALLOWED_FAILURE));
      case SWALLOWED_IN_TRANSACTION ->
          swallowed(
              violation,
              Means.CATCH,
              sendsInTransaction(),
              wording.of(
                  sendsInTransaction()
                      ? Mistake.SWALLOWED_FAILURE_IN_TRANSACTION
                      : Mistake.SWALLOWED_FAILURE));
      case COMMIT_AFTER_FAILURE -> {
        if (!acknowledges) {
          return false;
        }
        acknowledgedFailure(violation, wording);
      }
      case EARLY_COMMIT -> {
        if (acknowledges) {
          facts.addHazard(
              new DeliveryHazard.EarlyAcknowledgment(
                  site,
                  step.site(),
                  Optional.empty(),
                  wording.of(Mistake.ACKNOWLEDGED_BEFORE_WORK)));
        }
        return acknowledges || byContainer;
      }
      case COMMIT_IN_DATABASE_TRANSACTION ->
          facts.addHazard(
              new DeliveryHazard.EarlyAcknowledgment(
                  site,
                  step.site(),
                  Optional.of(violation.other()),
                  wording.of(Mistake.ACKNOWLEDGED_BEFORE_DATABASE_COMMIT)));
      case HAND_OFF ->
          facts.addHazard(
              new DeliveryHazard.HandOff(site, step.site(), false, wording.of(Mistake.HANDED_OFF)));
      case OUT_OF_ORDER ->
          facts.addHazard(
              new DeliveryHazard.HandOff(
                  site, step.site(), true, wording.of(Mistake.ACKNOWLEDGED_OUT_OF_ORDER)));
      case UNCONFIRMED_SEND ->
          code.events(event -> event.isSend() && event.site().equals(site))
              .flatMap(event -> event.step().stream())
              .filter(send -> !delivery.transactional() && new Producers(facts).isPlain(send))
              .findFirst()
              .ifPresent(
                  send ->
                      facts.addHazard(
                          new DeliveryHazard.UnconfirmedSend(
                              site,
                              send.topic(),
                              delivery.listener(),
                              false,
                              step.path(),
                              ((Operation.Send) send.operation())
                                  .template()
                                  .map(template -> template.wording().of(Mistake.UNCONFIRMED_SEND))
                                  .orElse(Explanation.NONE))));
      case DROPPED, HANDLED_IN_TRANSACTION ->
          delivery
              .errorHandler()
              .filter(
                  handler ->
                      violation.cause() != Cause.DROPPED
                          || (handler.means() != Means.RECOVERER
                              && handler.means() != Means.RETRY_TOPIC))
              .ifPresent(
                  handler -> {
                    boolean commitsOutput = violation.cause() == Cause.HANDLED_IN_TRANSACTION;
                    Mistake mistake =
                        !commitsOutput
                            ? Mistake.DROPPED_RECORD
                            : handler.means() == Means.RETRY_TOPIC
                                ? Mistake.RETRY_TOPIC_IN_TRANSACTION
                                : Mistake.HANDLED_FAILURE_IN_TRANSACTION;
                    facts.addHazard(
                        new DeliveryHazard.SwallowedFailure(
                            handler.site(),
                            handler.means(),
                            step.site(),
                            commitsOutput,
                            wording.of(mistake)));
                  });
      default -> {
        return false;
      }
    }
    return true;
  }

  /** Inside a transaction of the listener's own, the rule on offsets names the acknowledgment. */
  private void acknowledgedFailure(Violation violation, Wording wording) {
    Event ack =
        code.events(
                event ->
                    event.is(Operation.Basic.ACKNOWLEDGE) && event.site().equals(violation.site()))
            .findFirst()
            .orElseThrow();
    if (code.events(event -> search.isAt(violation.step(), event))
        .allMatch(work -> work.order() > ack.order())) {
      facts.addHazard(
          new DeliveryHazard.EarlyAcknowledgment(
              ack.site(),
              violation.step().site(),
              Optional.empty(),
              wording.of(Mistake.ACKNOWLEDGED_BEFORE_WORK)));
    } else if (Transactions.around(ack.frame()).kafka().isEmpty()) {
      swallowed(violation, Means.ACKNOWLEDGMENT, false, wording.of(Mistake.ACKNOWLEDGED_FAILURE));
    }
  }

  private boolean sendsInTransaction() {
    return code.isTransactional() && code.has(Event::isSend);
  }

  private void swallowed(
      Violation violation, Means means, boolean commitsOutput, Explanation explanation) {
    facts.addHazard(
        new DeliveryHazard.SwallowedFailure(
            violation.site(), means, violation.other(), commitsOutput, explanation));
  }
}
