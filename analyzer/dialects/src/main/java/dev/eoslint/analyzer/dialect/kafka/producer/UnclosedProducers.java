package dev.eoslint.analyzer.dialect.kafka.producer;

import dev.eoslint.analyzer.dialect.kafka.typestate.ProducerTypestate;
import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.query.FixedSuppliers;
import dev.eoslint.analyzer.engine.spi.Invocation;
import dev.eoslint.analyzer.engine.state.HeapObject;
import dev.eoslint.analyzer.engine.state.HeapObject.Instance;
import dev.eoslint.analyzer.engine.state.State;
import dev.eoslint.analyzer.facts.AbandonedFact;
import dev.eoslint.analyzer.facts.ClientFact;
import dev.eoslint.analyzer.facts.ClosingFacts;
import dev.eoslint.analyzer.facts.FactCollector;
import dev.eoslint.analyzer.model.AbandonedTransaction.Means;
import dev.eoslint.analyzer.model.Proof;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.symbols.MethodSymbol;
import dev.eoslint.analyzer.symbols.TypeSymbol;
import java.util.Optional;
import java.util.Set;

/**
 * Producers that a loop without an end drives through transactions, and that nothing closes.
 *
 * <p>Source: {@code KafkaProducer} registers no shutdown hook; only its {@code close} aborts an
 * open transaction.
 */
public record UnclosedProducers(FactCollector facts) {

  /** Annotations of methods that make something for the code around them, and for no container. */
  private static final Set<String> PLAIN = Set.of("Override", "SuppressWarnings", "PostConstruct");

  /** {@code producer} is about to begin a transaction. */
  public void begins(int producer, Invocation invocation) {
    noteUnseenUse(producer, invocation.state());
    Optional<ClientFact> client =
        facts.client(producer).filter(seen -> isOwnedByCode(producer, invocation.state()));
    if (client.isPresent() && !invocation.frame().repetitions().isEmpty()) {
      Optional<Site> begin = Optional.of(invocation.site());
      AbandonedFact driven =
          new AbandonedFact(
              client.get().creation(),
              Means.NEVER_CLOSED,
              begin,
              client,
              client.get().path(),
              Proof.OTHER_CODE);
      closings().addDriven(driven, invocation.frame().detachments());
    }
  }

  /** {@code producer} is about to be closed. */
  public void closes(int producer, Invocation invocation) {
    facts
        .client(producer)
        .ifPresentOrElse(
            closings()::addPerhapsClosed, () -> closings().addUnknownClosed(invocation.site()));
  }

  /** Code out of view gets {@code value}, and may close it at any later time. */
  public void onEscape(AbstractValue value) {
    for (int object : value.references()) {
      facts.client(object).ifPresent(closings()::addPerhapsClosed);
    }
  }

  /** An execution ends, on its way or by an exception. */
  public void executionEnds(State state, boolean normally, int detachments) {
    for (int producer : facts.created()) {
      noteUnseenUse(producer, state);
      if (normally) {
        facts.client(producer).ifPresent(client -> closings().addReturned(client, detachments));
      }
    }
  }

  private ClosingFacts closings() {
    return facts.protocol().closings();
  }

  private void noteUnseenUse(int producer, State state) {
    if (state.statuses(producer).contains(new ProducerTypestate.Unseen())) {
      facts.client(producer).ifPresent(closings()::addPerhapsClosed);
    }
  }

  /** A container closes what it is given, and what others can reach they may close. */
  private boolean isOwnedByCode(int producer, State state) {
    return facts.creation(producer).stream()
            .flatMap(frame -> frame.entered().stream())
            .allMatch(UnclosedProducers::makesForCode)
        && state.objectIds().stream()
            .flatMap(id -> state.object(id).stream())
            .filter(object -> !FixedSuppliers.suppliesValue(object))
            .allMatch(object -> keepsForItself(object, producer, state));
  }

  private static boolean makesForCode(MethodSymbol method) {
    return method.declaration().isConstructor()
        || method.declaration().annotations().stream()
            .allMatch(annotation -> PLAIN.contains(annotation.name()));
  }

  private static boolean keepsForItself(HeapObject object, int producer, State state) {
    return object instanceof Instance instance
        ? instance.fields().entrySet().stream()
            .filter(
                field -> FixedSuppliers.objectsBehind(field.getValue(), state).contains(producer))
            .allMatch(field -> isHidden(field.getKey(), instance.type()))
        : !HeldRecords.holds(object, producer);
  }

  private static boolean isHidden(String name, TypeSymbol type) {
    return type.field(name)
        .filter(field -> !field.declaration().modifiers().contains("public"))
        .filter(field ->
            !field.declaration().modifiers().contains("protected")
                || field.owner().keepsInFamily(name))
        .isPresent();
  }
}
