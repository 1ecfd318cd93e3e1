package dev.eoslint.analyzer.dialect.delivery;

import dev.eoslint.analyzer.dialect.inject.Handlers;
import dev.eoslint.analyzer.facts.ClientFact;
import dev.eoslint.analyzer.facts.FactCollector;
import dev.eoslint.analyzer.facts.Operation;
import dev.eoslint.analyzer.facts.Trace;
import dev.eoslint.analyzer.facts.TracedStep;
import dev.eoslint.analyzer.model.DeliveryDependency;
import dev.eoslint.analyzer.model.DeliveryDependency.Kind;
import dev.eoslint.analyzer.model.Site;
import java.util.Collections;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.stream.Stream;

/** Pairs the sends of a trace with the steps that treat their records as delivered. */
record DependentSteps(Trace trace, FactCollector facts) {

  Stream<DeliveryDependency> find() {
    return trace.steps(TracedStep::isSend).flatMap(this::dependingOn);
  }

  private Stream<DeliveryDependency> dependingOn(TracedStep send) {
    Optional<Site> producer = Producers.producerOf(send).map(ClientFact::creation);
    Stream.Builder<DeliveryDependency> found = Stream.builder();
    BiConsumer<Site, Kind> add =
        (step, kind) -> found.add(new DeliveryDependency(send.site(), producer, step, kind));
    trace.delivery().ifPresent(delivery -> add.accept(delivery.listener(), Kind.CONSUMED_INPUT));
    trace
        .steps(step -> step.follows(send))
        .forEach(step -> kind(step, send).ifPresent(kind -> add.accept(step.site(), kind)));
    send.frame().entered().stream()
        .limit(1)
        .filter(Handlers::answersCommands)
        .forEach(handler -> add.accept(handler.declaration().nameSite(), Kind.RESPONSE));
    return found.build();
  }

  private Optional<Kind> kind(TracedStep step, TracedStep send) {
    if (step.is(Operation.Basic.DATABASE_WRITE)) {
      return Optional.of(Kind.DATABASE_WRITE);
    } else if (step.is(Operation.Basic.ACKNOWLEDGE_OTHER_BROKER)) {
      return Optional.of(Kind.ACKNOWLEDGMENT);
    }
    // A commit without arguments covers everything that was polled.
    boolean commitsInput =
        (step.sources().isEmpty()
                ? !send.sources().isEmpty()
                : !Collections.disjoint(step.sources(), send.sources()))
            && facts.loops().isCommit(step.site());
    return commitsInput ? Optional.of(Kind.OFFSET_COMMIT) : Optional.empty();
  }
}
