package dev.eoslint.analyzer.dialect.spring.factory;

import dev.eoslint.analyzer.dialect.inject.Execution;
import dev.eoslint.analyzer.dialect.inject.Handlers;
import dev.eoslint.analyzer.dialect.kafka.producer.ShortLivedProducers;
import dev.eoslint.analyzer.dialect.spring.bean.SpringTypes;
import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.domain.Frame;
import dev.eoslint.analyzer.engine.query.CallStack;
import dev.eoslint.analyzer.engine.spi.CallObserver;
import dev.eoslint.analyzer.engine.spi.Invocation;
import dev.eoslint.analyzer.engine.state.HeapObject.Instance;
import dev.eoslint.analyzer.engine.state.Sharing;
import dev.eoslint.analyzer.engine.state.Sources;
import dev.eoslint.analyzer.engine.state.State;
import dev.eoslint.analyzer.facts.ClientFact;
import dev.eoslint.analyzer.facts.FactCollector;
import dev.eoslint.analyzer.facts.Transactions;
import dev.eoslint.analyzer.ir.Annotation;
import dev.eoslint.analyzer.ir.Statement;
import dev.eoslint.analyzer.ir.TreeWalk;
import dev.eoslint.analyzer.model.Site;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * Sees transactional producer factories that a handler creates, uses and drops in each call.
 *
 * <p>Source: {@code DefaultKafkaProducerFactory}, each object of which has its own cache of
 * producers and keeps them open until {@code destroy()}.
 */
public final class ShortLivedFactories implements CallObserver {

  private final ProducerFactories factories;
  private final FactCollector facts;

  /** The first transaction of each factory that a handler has created. */
  private final Map<ClientFact, Site> begins = new HashMap<>();

  /** The factories that a library's code has got, such as a map or a cache. */
  private final Set<ClientFact> handedOn = new HashSet<>();

  public ShortLivedFactories(ProducerFactories factories, FactCollector facts) {
    this.factories = factories;
    this.facts = facts;
  }

  @Override
  public void observe(Invocation call) {
    if (begins(call)) {
      call.receiver()
          .flatMap(receiver -> factories.of(receiver, Execution.of(call)))
          .filter(factory -> !factory.identities().isEmpty() && isMadeFor(factory, call.frame()))
          .ifPresent(factory -> begins.putIfAbsent(factory, call.site()));
    } else if (!SpringTypes.isKnown(call.typeName())) {
      facts.created().stream()
          .filter(id ->
              isMadeByHandler(id)
                  && call.arguments().stream()
                      .anyMatch(argument -> holds(argument, id, call.state())))
          .flatMap(id -> facts.client(id).stream())
          .forEach(handedOn::add);
    }
  }

  private static boolean begins(Invocation call) {
    return switch (call.method()) {
      case "executeInTransaction", "createProducer" -> true;
      case "send", "sendDefault" -> !Transactions.around(call.frame()).isNone();
      default -> false;
    };
  }

  /**
   * Returns whether each run that gets to a transaction creates its factory first. A condition or
   * an early return in between may find one that was stored before.
   */
  private boolean isMadeFor(ClientFact factory, Frame begin) {
    return facts.created().stream()
        .filter(id -> facts.client(id).equals(Optional.of(factory)))
        .flatMap(id -> facts.creation(id).stream())
        .filter(creation -> begin.conditions().containsAll(creation.conditions()))
        .anyMatch(creation ->
            CallStack.around(factory.creation(), creation).stream()
                .filter(level -> !begin.entered().contains(level.method()))
                .flatMap(CallStack.Enclosing::earlierStatements)
                .noneMatch(earlier ->
                    TreeWalk.find(Statement.Return.class, earlier).findAny().isPresent()));
  }

  @Override
  public void executionEnds(State state, Optional<String> exception, Frame frame) {
    for (int id : new TreeSet<>(facts.created())) {
      facts
          .client(id)
          .filter(factory -> begins.containsKey(factory) && !handedOn.contains(factory))
          .filter(_ -> exception.isEmpty() && endsThreadOf(id, frame) && isMadeByHandler(id))
          .filter(_ -> state.object(id).isPresent() && !isKept(id, state))
          .ifPresent(factory ->
              new ShortLivedProducers(facts)
                  .noteInHandler(id, Objects.requireNonNull(begins.get(factory))));
    }
  }

  private boolean endsThreadOf(int factory, Frame end) {
    return facts
        .creation(factory)
        .filter(creation -> creation.detachments() == end.detachments())
        .isPresent();
  }

  /**
   * Returns whether a handler runs the creation, past no proxy or library that keeps its result.
   */
  private boolean isMadeByHandler(int factory) {
    return facts
        .creation(factory)
        .filter(creation -> !creation.isStartup() && !creation.isPerhapsRun())
        .filter(creation -> creation.entered().stream().limit(1).anyMatch(Handlers::isOne))
        .filter(creation ->
            creation.entered().stream()
                .flatMap(method -> method.declaration().annotations().stream())
                .map(Annotation::simpleName)
                .noneMatch(name -> name.equals("Bean") || name.startsWith("Cache")))
        .isPresent();
  }

  /** Returns whether a bean or a static field holds the factory for later calls. */
  private boolean isKept(int factory, State state) {
    return state.objectIds().stream()
        .filter(id ->
            state
                .object(id, Instance.class)
                .filter(holder -> !holder.isCreated() || holder.sharing() != Sharing.NONE)
                .isPresent())
        .anyMatch(id -> holds(new AbstractValue.Reference(id), factory, state));
  }

  /** Returns whether {@code holder} leads to the factory, or to a producer of it. */
  private boolean holds(AbstractValue holder, int factory, State state) {
    return Sources.reachable(holder, state).stream()
        .map(facts::client)
        .anyMatch(facts.client(factory)::equals);
  }
}
