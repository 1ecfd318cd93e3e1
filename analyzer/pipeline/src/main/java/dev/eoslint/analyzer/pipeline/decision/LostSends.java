package dev.eoslint.analyzer.pipeline.decision;

import dev.eoslint.analyzer.checker.Violation;
import dev.eoslint.analyzer.checker.Violation.Cause;
import dev.eoslint.analyzer.engine.domain.Frame;
import dev.eoslint.analyzer.facts.Actions;
import dev.eoslint.analyzer.facts.ClientFact;
import dev.eoslint.analyzer.facts.Event;
import dev.eoslint.analyzer.facts.FactCollector;
import dev.eoslint.analyzer.facts.Operation;
import dev.eoslint.analyzer.facts.ScopeFact;
import dev.eoslint.analyzer.facts.Transactions;
import dev.eoslint.analyzer.facts.UnobservedFact;
import dev.eoslint.analyzer.kafka.ClientRole;
import dev.eoslint.analyzer.model.ClientConfig;
import dev.eoslint.analyzer.model.DeliveryHazard.ProvenHarm;
import dev.eoslint.analyzer.model.Framework;
import dev.eoslint.analyzer.model.GuardedSend;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.pipeline.program.FlowCode;
import dev.eoslint.analyzer.pipeline.search.Search;
import java.util.List;
import java.util.Optional;

/**
 * Adds details on a lost Kafka send to the model that rules read: its producer and callback if
 * nothing checks its result, or the duplicate check that skips it.
 */
record LostSends(FlowCode code, Search search, FactCollector facts) {

  void describe(Violation violation, ProvenHarm.Kind kind) {
    if (violation.cause() == Cause.UNCONFIRMED_SEND) {
      unobserved(violation).ifPresent(facts::see);
    } else if (kind == ProvenHarm.Kind.SEND_SKIPPED
        || kind == ProvenHarm.Kind.RETRY_THROWS
        || kind == ProvenHarm.Kind.OTHER_OUTCOME) {
      code.events(event -> event.isSend() && search.isAt(violation.step(), event))
          .findFirst()
          .ifPresent(send -> addGuardedSend(violation, send));
    }
  }

  /** Returns the fact on an unconfirmed send of kafka-clients. */
  private Optional<UnobservedFact> unobserved(Violation violation) {
    Site site = violation.site();
    return code.events(event -> event.isSend() && event.site().equals(site))
        .filter(send -> code.has(call -> call.calls("send") && call.site().equals(site)))
        .findFirst()
        .map(send ->
            new UnobservedFact(
                site,
                send.step().orElseThrow().topic(),
                code.producersAt(site).findFirst().orElseGet(() -> passedIn(send)),
                code.trace().recording().visits(site, "send").stream()
                    .flatMap(visit -> visit.ran().stream())
                    .map(callback -> callback.code().site())
                    .findFirst(),
                send.frame().path()));
  }

  private static ClientFact passedIn(Event send) {
    return new ClientFact(
        send.site(),
        Framework.KAFKA_CLIENTS,
        send.frame().path(),
        Optional.empty(),
        List.of(ClientConfig.unknown(ClientRole.PRODUCER)));
  }

  /** The released model has a skipped send among the actions of its transaction or pipeline. */
  private void addGuardedSend(Violation violation, Event send) {
    Frame frame = send.frame();
    GuardedSend guarded =
        new GuardedSend(
            send.site(),
            violation.site(),
            search.nameAt(violation.site()),
            violation.other(),
            orderOf(violation, send),
            frame.path());
    if (facts.addToEnclosing(guarded, frame)) {
      return;
    }
    List<ScopeFact> open =
        code.events(event -> event.isAt(send.site(), frame.path()))
            .flatMap(event -> event.as(Event.ClientCall.class).stream())
            .flatMap(call -> call.transactions().stream())
            .distinct()
            .toList();
    open.forEach(scope -> scope.add(Actions.withPath(guarded, scope.pathFrom(frame.path()))));
    facts.pipelines().stream()
        .filter(pipeline -> open.isEmpty() && pipeline.entry().equals(code.flow().entry()))
        .forEach(
            pipeline -> pipeline.add(Actions.withPath(guarded, pipeline.pathFrom(frame.path()))));
  }

  private GuardedSend.Order orderOf(Violation violation, Event send) {
    if (Transactions.around(send.frame()).database().isPresent()
        && code.has(mark ->
            mark.site().equals(violation.other()) && mark.is(Operation.Basic.DATABASE_WRITE))) {
      return GuardedSend.Order.WITH_ENCLOSING_DATABASE_COMMIT;
    }
    return code.has(mark -> mark.site().equals(violation.other()) && mark.order() < send.order())
        ? GuardedSend.Order.BEFORE_SEND
        : GuardedSend.Order.BEFORE_KAFKA_COMMIT;
  }
}
