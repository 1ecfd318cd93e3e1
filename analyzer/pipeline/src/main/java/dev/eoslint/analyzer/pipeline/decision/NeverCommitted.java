package dev.eoslint.analyzer.pipeline.decision;

import dev.eoslint.analyzer.checker.program.Step;
import dev.eoslint.analyzer.engine.query.Syntax;
import dev.eoslint.analyzer.facts.Event;
import dev.eoslint.analyzer.facts.FactCollector;
import dev.eoslint.analyzer.facts.Occurrence;
import dev.eoslint.analyzer.facts.Operation;
import dev.eoslint.analyzer.ir.Statement;
import dev.eoslint.analyzer.model.Counterexample;
import dev.eoslint.analyzer.model.DeliveryHazard.ProvenHarm;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.model.Suspect;
import dev.eoslint.analyzer.pipeline.program.FlowCode;
import dev.eoslint.analyzer.pipeline.search.Search;
import java.util.Optional;

/**
 * Reports the sends that the code itself always aborts, such as a failure event in a {@code catch}
 * block that then throws. No input is lost, so they are no violation of the search.
 */
record NeverCommitted(FlowCode code, Search search, FactCollector facts) {

  void report() {
    for (Search.Part part : search.parts()) {
      if (part.result().complete() && part.result().commits() && part.blind().isEmpty()) {
        for (Step step : part.result().neverCommitted()) {
          code.events(event -> isTransactionalSend(event) && search.isAt(step, event))
              .findFirst()
              .flatMap(NeverCommitted::placeOnFailingWay)
              .ifPresent(place -> report(step, place));
        }
      }
    }
  }

  private static boolean isTransactionalSend(Event event) {
    return event.step().stream()
        .anyMatch(step ->
            step.operation() instanceof Operation.Send send
                && send.producer().filter(it -> !it.identities().isEmpty()).isPresent());
  }

  /**
   * Returns the outermost call on the way to a send that is in a {@code catch} block, or in a block
   * that always throws. Anywhere else, the simulation may only have missed the way to the commit.
   */
  private static Optional<Site> placeOnFailingWay(Event send) {
    return Occurrence.of(send).way().stream()
        .filter(call ->
            Syntax.methodAround(call, send.frame()).stream()
                .anyMatch(method ->
                    Syntax.failedBefore(call, method).findAny().isPresent()
                        || method
                            .find(Statement.Block.class)
                            .anyMatch(it -> it.site().contains(call) && Syntax.alwaysThrows(it))))
        .findFirst();
  }

  private void report(Step send, Site place) {
    facts.addHazard(
        new ProvenHarm(
            place,
            ProvenHarm.Kind.SEND_ABORTED,
            send.site(),
            send.site(),
            send.action() instanceof Step.Send to ? to.topic() : "",
            send.path().stream().takeWhile(call -> !call.site().equals(place)).toList(),
            Counterexample.NONE
                .then(
                    Counterexample.Kind.ACTION,
                    send.site(),
                    "'%s' sends a record".formatted(send.name()))
                .then(
                    Counterexample.Kind.HARM,
                    place,
                    "the transaction is aborted with that record")));
    code.flow()
        .decided(
            new Suspect(
                place,
                Suspect.Kind.COUNTEREXAMPLE,
                send.name(),
                Suspect.Outcome.REPORTED,
                "Every simulated run that makes this send aborts its transaction.",
                Optional.empty(),
                Suspect.Form.CALL));
  }
}
