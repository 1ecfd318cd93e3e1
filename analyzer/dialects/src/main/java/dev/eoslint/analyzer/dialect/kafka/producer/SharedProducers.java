package dev.eoslint.analyzer.dialect.kafka.producer;

import dev.eoslint.analyzer.dialect.inject.RegisteredResources;
import dev.eoslint.analyzer.dialect.inject.SingletonBeans;
import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.domain.Frame;
import dev.eoslint.analyzer.engine.query.FixedSuppliers;
import dev.eoslint.analyzer.engine.state.HeapObject.Instance;
import dev.eoslint.analyzer.engine.state.State;
import dev.eoslint.analyzer.facts.FactCollector;
import dev.eoslint.analyzer.symbols.JavaProject;
import dev.eoslint.analyzer.symbols.TypeSymbol;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Tells which producers all threads of a program share. */
public final class SharedProducers {

  /** A bean holds an object that holds the producer. */
  private static final int DEEPEST = 3;

  private SharedProducers() {}

  /**
   * Returns whether {@code producer} is held by a static field or a bean of which there is one, and
   * is there before a thread asks for it.
   */
  public static boolean isShared(int producer, State state, FactCollector facts) {
    return state.objectIds().stream()
        .flatMap(id -> state.object(id, Instance.class).stream())
        .filter(holder -> holder.creation().isEmpty() && !holder.isHandedOut())
        .filter(holder -> sharesWithAll(holder, producer, state))
        .findFirst()
        .filter(holder ->
            isManaged(producer, facts)
                || isMadeOnce(facts.creation(producer), holder.type().project()))
        .isPresent();
  }

  /** A framework that injects a producer has created it before. */
  private static boolean isManaged(int producer, FactCollector facts) {
    return facts.client(producer).filter(client -> client.framework().managesClients()).isPresent();
  }

  private static boolean sharesWithAll(Instance holder, int producer, State state) {
    List<String> leading =
        holder.fields().entrySet().stream()
            .filter(field -> leadsTo(field.getValue(), producer, state, DEEPEST))
            .map(Map.Entry::getKey)
            .toList();
    return leading.stream().anyMatch(field -> isStatic(field, holder))
        || (!leading.isEmpty() && isOne(holder.type()));
  }

  private static boolean isOne(TypeSymbol type) {
    return SingletonBeans.contains(type)
        || BeanMethods.makeOne(type)
        || RegisteredResources.contains(type);
  }

  private static boolean isStatic(String field, Instance holder) {
    return holder.type().field(field).filter(each -> each.declaration().isStatic()).isPresent();
  }

  private static boolean leadsTo(AbstractValue value, int producer, State state, int depth) {
    return FixedSuppliers.objectsBehind(value, state).contains(producer)
        || (depth > 1
            && state.objects(value, Instance.class).stream()
                .flatMap(held -> held.fields().values().stream())
                .anyMatch(each -> leadsTo(each, producer, state, depth - 1)));
  }

  /** A producer that is only made where it is missing stays for the requests that follow. */
  private static boolean isMadeOnce(Optional<Frame> creation, JavaProject project) {
    return creation
        .map(frame -> frame.isStartup() || !frame.conditions().isEmpty())
        .orElseGet(() -> BeanMethods.makeOneProducer(project));
  }
}
