package dev.eoslint.analyzer.dialect.spring.listener;

import dev.eoslint.analyzer.dialect.inject.Execution;
import dev.eoslint.analyzer.dialect.inject.ListenerCalls;
import dev.eoslint.analyzer.dialect.spi.ModuleContext;
import dev.eoslint.analyzer.dialect.spring.bean.ContainerCustomizers;
import dev.eoslint.analyzer.dialect.spring.bean.SpringBeans;
import dev.eoslint.analyzer.dialect.spring.delivery.Deliveries;
import dev.eoslint.analyzer.dialect.spring.delivery.ListenerContainer;
import dev.eoslint.analyzer.dialect.spring.factory.AutoConfiguration;
import dev.eoslint.analyzer.dialect.spring.factory.ContainerModes;
import dev.eoslint.analyzer.dialect.spring.factory.ListenerIds;
import dev.eoslint.analyzer.dialect.spring.factory.ProducerFactories;
import dev.eoslint.analyzer.dialect.spring.listener.ListenerContainers.Container;
import dev.eoslint.analyzer.engine.domain.Frame;
import dev.eoslint.analyzer.engine.interpreter.Interpreter;
import dev.eoslint.analyzer.facts.ClientFact;
import dev.eoslint.analyzer.facts.FactCollector;
import dev.eoslint.analyzer.facts.FlowFact;
import dev.eoslint.analyzer.facts.PipelineFact;
import dev.eoslint.analyzer.facts.ScopeFact;
import dev.eoslint.analyzer.model.Action;
import dev.eoslint.analyzer.model.CoverageGap;
import dev.eoslint.analyzer.model.Precondition.Answer;
import dev.eoslint.analyzer.model.ShareUse;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.model.TransactionScope;
import dev.eoslint.analyzer.symbols.MethodSymbol;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/** Executes the {@code @KafkaListener} methods as their containers would. */
public final class SpringListeners {

  private final SpringBeans beans;
  private final ProducerFactories producers;
  private final FactCollector facts;
  private final Deliveries deliveries;
  private final ListenerCalls calls;
  private final Function<SpringBeans, ListenerContainers> containersAmong;
  private final ListenerConsumers consumers;
  private final List<ClientFact> created = new ArrayList<>();
  private final Set<MethodSymbol> deadLetterHandlers = new HashSet<>();

  public SpringListeners(
      ModuleContext module,
      SpringBeans beans,
      AutoConfiguration boot,
      ProducerFactories producers,
      Deliveries deliveries,
      ListenerCalls calls) {
    this.calls = calls;
    this.deliveries = deliveries;
    this.beans = beans;
    this.producers = producers;
    this.facts = module.facts();
    this.containersAmong =
        visible -> new ListenerContainers(visible, boot, new ContainerCustomizers(module), module);
    this.consumers = new ListenerConsumers(module, beans, boot);
  }

  /** Returns the consumers of the listeners that have run. */
  public List<ClientFact> consumers() {
    return List.copyOf(created);
  }

  /** Executes every listener in the scope that its container holds open. */
  public void run(Interpreter interpreter) {
    List<Listener> all = ListenerMethods.find(beans);
    noteUnusedFactory(all);
    if (!all.isEmpty()) {
      deliveries.prepare(interpreter.engine());
    }
    for (Listener listener : all) {
      Optional<String> obstacle = beans.activation().obstacleTo(listener.bean());
      if (obstacle.isPresent()) {
        facts.addGap(neverStarted(listener, obstacle.get()));
        continue;
      }
      Execution at = calls.start(listener.method(), interpreter);
      ListenerContainers containers = containersAmong.apply(beans.seenBy(listener.bean()));
      List<SpringBeans.Bean> factories = containers.factoriesByProfile(listener, at);
      run(listener, containers, factories.stream().findFirst(), at, interpreter);
      factories.stream()
          .skip(1)
          .forEach(other ->
              run(
                  listener,
                  containers,
                  Optional.of(other),
                  calls.start(listener.method(), interpreter),
                  interpreter));
    }
  }

  private void run(
      Listener listener,
      ListenerContainers containers,
      Optional<SpringBeans.Bean> factory,
      Execution at,
      Interpreter interpreter) {
    Container container = containers.container(listener.main(), factory, at);
    ClientFact consumer =
        consumers.of(listener, container, containers.isOfShareGroup(listener, at), at);
    facts.addConsumer(consumer);
    created.add(consumer);
    Frame.EnclosingScope scope = scope(listener, container, consumer, at);
    Optional<Replies.Reply> reply = new Replies(producers, consumers).of(listener, container, at);
    ListenerContainer described = describe(listener, container, consumer, at);
    FlowFact flow = deliveries.startExecution(described, at);
    flow.note(containers.doubts(listener, container, at));
    Optional<ScopeFact> transaction =
        Optional.of(scope).filter(ScopeFact.class::isInstance).map(ScopeFact.class::cast);
    if (described.takesSingleRecords() == Answer.HOLDS) {
      transaction.ifPresent(ScopeFact::markBegunForEachRecord);
    }
    reply.ifPresent(result -> Replies.state(result, transaction, flow));
    interpreter.runRoot(listener.bean(), listener.method(), List.of(scope));
    reply
        .filter(result -> !result.isPlain())
        .ifPresent(result -> facts.addToEnclosing(result.send(), at.frame().inScope(scope)));
    if (scope instanceof PipelineFact processing && containers.isOfShareGroup(listener, at)) {
      noteShareUses(processing);
    }
    // Without a transaction, the handler is where a failure is meant to end, and is not judged.
    if (container.transactional() && listener.retried().isEmpty()) {
      for (Listener handler : new DeadLetterHandlers(beans.seenBy(listener.bean())).of(listener)) {
        if (deadLetterHandlers.add(handler.method())) {
          run(
              handler,
              containers,
              factory,
              calls.start(handler.method(), interpreter),
              interpreter);
        }
      }
    }
  }

  private void noteUnusedFactory(List<Listener> listeners) {
    ListenerContainers containers = containersAmong.apply(beans);
    if (!listeners.isEmpty() && listeners.stream().allMatch(containers::takesBootFactory)) {
      new UnusedContainerFactory(beans)
          .among(containers.ownFactories())
          .ifPresent(facts::addHazard);
    }
  }

  private static CoverageGap neverStarted(Listener listener, String obstacle) {
    return new CoverageGap(
        listener.bean().declaration().site(),
        CoverageGap.Kind.DEAD_CODE,
        "The listener '%s' was not checked, since %s."
            .formatted(listener.bean().displayName(), obstacle),
        "If production runs it, name its settings under 'configuration', or register its class.");
  }

  /**
   * A share container acknowledges after the listener has returned, outside of its transactions.
   */
  private void noteShareUses(PipelineFact processing) {
    for (ScopeFact transaction : processing.ownTransactions()) {
      transaction.actions().stream()
          .filter(Action.Send.class::isInstance)
          .findFirst()
          .map(send ->
              new ShareUse(
                  ShareUse.Kind.RECORDS, processing.entry(), transaction.begin(), send.site()))
          .ifPresent(facts::see);
    }
  }

  private ListenerContainer describe(
      Listener listener, Container container, ClientFact consumer, Execution at) {
    return new ListenerContainer(
        listener.method(),
        listener.annotation(),
        listener.retryableTopic(),
        consumer,
        container.factory(),
        container.manager().flatMap(manager -> producers.of(manager, at)),
        at.attribute(container.factory(), ContainerSemantics.BOOT).isPresent(),
        container.transactional(),
        container.transactional() || container.unmanaged().isPresent(),
        container.plainInSources(),
        container.batches());
  }

  private Frame.EnclosingScope scope(
      Listener listener, Container container, ClientFact consumer, Execution at) {
    Site entry = listener.annotation().site();
    PipelineFact pipeline = new PipelineFact(entry, Optional.of(consumer), List.of());
    facts.addPipeline(pipeline);
    if (listener.annotation().elements("topicPartitions").isEmpty()) {
      pipeline.markOfGroup();
    }
    if (!container.transactional()) {
      container.unmanaged().ifPresent(pipeline::drivenBy);
      return pipeline;
    }
    Optional<ClientFact> producer =
        container.manager().flatMap(manager -> producers.of(manager, at));
    producers.addListener(
        producer,
        new ListenerIds.Listener(container.batches(), ContainerModes.of(container.factory(), at)));
    ScopeFact transaction =
        new ScopeFact(entry, TransactionScope.Kind.LISTENER_CONTAINER, List.of(), producer);
    facts.addScope(transaction);
    pipeline.addTransaction(transaction, container.batches());
    return transaction;
  }
}
