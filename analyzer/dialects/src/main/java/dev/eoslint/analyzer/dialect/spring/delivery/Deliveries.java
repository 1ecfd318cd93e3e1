package dev.eoslint.analyzer.dialect.spring.delivery;

import dev.eoslint.analyzer.dialect.inject.Execution;
import dev.eoslint.analyzer.dialect.spi.ClassPathHint;
import dev.eoslint.analyzer.dialect.spi.ModuleContext;
import dev.eoslint.analyzer.dialect.spring.bean.BeanFactory;
import dev.eoslint.analyzer.dialect.spring.bean.ContainerCustomizers;
import dev.eoslint.analyzer.dialect.spring.bean.MergedAnnotation;
import dev.eoslint.analyzer.dialect.spring.bean.PostProcessors;
import dev.eoslint.analyzer.dialect.spring.bean.SpringBeans;
import dev.eoslint.analyzer.dialect.spring.delivery.CommitSettings.AckMode;
import dev.eoslint.analyzer.engine.spi.CompositeSemantics;
import dev.eoslint.analyzer.engine.spi.Engine;
import dev.eoslint.analyzer.engine.spi.LibrarySemantics;
import dev.eoslint.analyzer.facts.Delivery;
import dev.eoslint.analyzer.facts.Event;
import dev.eoslint.analyzer.facts.FactCollector;
import dev.eoslint.analyzer.facts.FlowFact;
import dev.eoslint.analyzer.facts.Handling;
import dev.eoslint.analyzer.facts.Trace;
import dev.eoslint.analyzer.facts.TracedStep;
import dev.eoslint.analyzer.ir.Method;
import dev.eoslint.analyzer.ir.Variable;
import dev.eoslint.analyzer.model.DeliveryHazard;
import dev.eoslint.analyzer.model.DeliveryHazard.ContainerDefault.Behavior;
import dev.eoslint.analyzer.model.Explanation;
import dev.eoslint.analyzer.model.Framework;
import dev.eoslint.analyzer.model.Grounds;
import dev.eoslint.analyzer.model.Site;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Describes how each container commits offsets and handles failures.
 *
 * <p>Source: {@code KafkaMessageListenerContainer} and {@code MessagingMessageListenerAdapter}.
 */
public final class Deliveries {
  /** Parameters through which a listener can commit without an {@code Acknowledgment} parameter. */
  private static final Set<String> CAN_COMMIT =
      Set.of("Consumer", "KafkaConsumer", "Message", "MessageHeaders", "Map");

  private final ErrorHandlers errorHandlers;
  private final DeadLetterTemplates templates;
  private final ListenerFlows flows;
  private final FailurePaths failures;
  private final TransactionalDefaults defaults;
  private final ContainerSetters setters = new ContainerSetters();
  private final FactCollector facts;
  private final SpringBeans beans;
  private final CommitSettings settings;
  private final ClassPathHint unread;
  private final List<Run> runs = new ArrayList<>();

  private record Run(
      ListenerContainer container, Optional<AckMode> mode, Trace trace, FlowFact flow) {}

  public Deliveries(
      ModuleContext module,
      SpringBeans beans,
      BeanFactory beanFactory,
      DeadLetterTemplates templates) {
    this.templates = templates;
    this.facts = module.facts();
    this.beans = beans;
    this.settings = new CommitSettings(module.configurations(), beans.applications());
    this.unread = new ClassPathHint(module);
    this.flows = new ListenerFlows(facts, beans);
    // Spring Kafka 2.x needs clients of about its own number, so old clients bound its release.
    var clients = module.dependencies().version("org.apache.kafka:kafka-clients");
    var spring = module.dependencies().version("org.springframework.kafka:spring-kafka");
    this.failures = new FailurePaths(spring.or(() -> clients.filter(it -> it.major() < 3)));
    this.defaults =
        new TransactionalDefaults(facts, beans, failures, new ContainerCustomizers(module));
    this.errorHandlers = new ErrorHandlers(beans, beanFactory, settings);
  }

  public LibrarySemantics semantics() {
    return new CompositeSemantics(
        List.of(
            settings,
            setters,
            new ErrorHandlerSemantics(),
            new TransactionQueries(beans, facts),
            flows));
  }

  /** Runs what the advice for all listeners needs, before the first of them. */
  public void prepare(Engine engine) {
    templates.create(engine);
  }

  /**
   * Starts the execution of a listener.
   *
   * @param at the execution that created its container factory
   * @return the flow of the listener
   */
  public FlowFact startExecution(ListenerContainer container, Execution at) {
    Optional<AckMode> mode = settings.ackMode(container, at);
    ErrorHandlers.Found handlers = errorHandlers.find(container, at);
    RecoveryFixes advice =
        new RecoveryFixes(failures.version(), container, handlers, templates.of(container, at), at);
    Delivery delivery =
        new Delivery(
            container.annotation().site(),
            container.transactional(),
            commit(container, mode),
            settings.mayOrderAcknowledgments(container, at),
            failures.awaitsResult(container),
            ProxyAnnotations.async(container.method()).map(MergedAnnotation::site),
            handlers.described(),
            container.batchElement(),
            advice.wording());
    Optional<Handling.Recoverer> recoverer =
        handlers
            .object()
            .flatMap(handler ->
                ProjectHandlers.recoverer(handler, handlers.unbounded(), facts.trace(), at));
    facts.startExecution(Optional.empty());
    Handling handling = facts.trace().handling();
    handling.batch(container.batches());
    recoverer.ifPresent(handling::recoveredBy);
    handlers.backOff().filter(BackOffs::neverRetries).ifPresent(backOff -> handling.retries(false));
    facts.trace().deliveredBy(delivery);
    FlowFact flow =
        facts
            .flows()
            .listener(
                container.annotation().site(),
                container.method(),
                Framework.SPRING_KAFKA.displayName());
    flow.readBy(container.consumer());
    flows.stateAspects(flow);
    failures.state(flow, handling, container, handlers, at);
    flow.note(setters.gapsOf(container, handlers, beans, at));
    boolean lacksHandler = !handlers.any() && !mayHaveUnseenHandler(container, flow, at);
    Optional<Behavior> drop =
        lacksHandler
            ? Optional.of(Behavior.DROPS_AFTER_RETRIES)
            : dropDespite(handlers, container, at);
    defaults.inspect(container, handlers, drop, flow, advice, at);
    if (settings.isSetUpElsewhere(container, mode)) {
      flow.note(
          Grounds.open(
              Grounds.GapKind.UNDECIDED,
              Grounds.Doubt.LOSS,
              container.annotation().site(),
              "The listener takes an Acknowledgment, but nothing in the sources sets up its container.",
              "Review that the ack mode is manual, and what becomes of a failed record.",
              unread.forSetup(flow.origin().qualifiedName())));
    } else if (lacksHandler) {
      failures.stateDefault(handling, container, container.ownFactory(at), advice);
      new PostProcessors(beans)
          .unrunOnFactories()
          .or(beans::unreadKafkaImport)
          .or(() -> unread.kafkaLibrary(flow.origin().qualifiedName()))
          .ifPresent(handling::defaultMayBeReplacedBy);
    }
    runs.add(new Run(container, mode, facts.trace(), flow));
    return flow;
  }

  /** Returns how a container drops a record that rolls back past its handlers, if it does. */
  private Optional<Behavior> dropDespite(
      ErrorHandlers.Found handlers, ListenerContainer container, Execution at) {
    return container.transactional()
            && !container.batches()
            && errorHandlers.leavesRollbacksToDefault(handlers, container, at)
        ? Optional.of(Behavior.DROPS_AFTER_ROLLBACKS)
        : Optional.empty();
  }

  /** Another bean or a company's starter may add one. */
  private boolean mayHaveUnseenHandler(ListenerContainer container, FlowFact flow, Execution at) {
    return ContainerSetters.mayHandleFailures(container, at)
        || (container.configuredByBoot() && unread.maySetUp(flow.origin().qualifiedName()))
        || !setters.gapsOfInjectedFactories(beans).gaps().isEmpty();
  }

  /** A container's transaction includes the offset unless the mode is MANUAL_IMMEDIATE. */
  private static Delivery.Commit commit(ListenerContainer container, Optional<AckMode> mode) {
    if (mode.filter(AckMode::isImmediate).isPresent()) {
      return Delivery.Commit.IMMEDIATELY;
    }
    boolean manual =
        container.acknowledgment().isPresent() || mode.filter(AckMode::isManual).isPresent();
    return manual && !container.transactional()
        ? Delivery.Commit.ON_ACKNOWLEDGMENT
        : Delivery.Commit.ON_RETURN;
  }

  /** Adds the hazards that depend on all listeners and all configuration code. */
  public void finish() {
    defaults.finish();
    List<RetryTopics> retryTopics =
        runs.stream().map(Run::container).flatMap(owner -> RetryTopics.of(owner).stream()).toList();
    Grounds changedLater = runs.isEmpty() ? Grounds.NONE : setters.gapsOfInjectedFactories(beans);
    for (Run run : runs) {
      run.flow().note(changedLater);
      ListenerFlows.stateCommit(run.flow(), run.container(), run.mode(), run.trace());
      if (!settings.isChangedElsewhere()
          && run.container().complete()
          && !run.container().returnsFuture()) {
        run.mode()
            .filter(mode -> isShown(mode, run))
            .flatMap(mode -> mismatch(run, mode))
            .ifPresent(facts::addHazard);
      }
      run.mode()
          .filter(AckMode::isManual)
          .flatMap(mode ->
              run.container()
                  .autoCommit()
                  .map(setting ->
                      new DeliveryHazard.ManualModeWithAutoCommit(
                          setting.site(), mode.name(), run.container().annotation().site())))
          .ifPresent(facts::addHazard);
      if (run.trace().has(TracedStep::isWork)) {
        retryTopics.stream()
            .flatMap(topics -> topics.readBy(run.container()))
            .forEach(facts::addHazard);
      }
    }
  }

  /** Where the sources set no mode and define no factory, a company's starter may do both. */
  private boolean isShown(AckMode mode, Run run) {
    return mode.setting().isPresent()
        || !(unread.maySetUp(run.flow().origin().qualifiedName())
            || settings.isSetUpElsewhere(run.container(), run.mode()));
  }

  /** An annotation can make the parameter optional. */
  private static Optional<DeliveryHazard> mismatch(Run run, AckMode mode) {
    ListenerContainer container = run.container();
    Optional<Site> site =
        mode.isManual()
            ? Optional.of(container.annotation().site()).filter(listener -> neverCommits(run))
            : container
                .acknowledgment()
                .filter(parameter -> parameter.annotations().isEmpty())
                .map(Variable::site);
    return site.map(place ->
        new DeliveryHazard.AcknowledgmentMismatch(
            place,
            mode.name(),
            mode.isManual(),
            mode.setting(),
            !container.configuredByBoot(),
            Explanation.NONE));
  }

  /**
   * A listener without lasting work may replay its topic on purpose, and one of several handlers of
   * a class is covered by the acknowledgments of the others.
   */
  private static boolean neverCommits(Run run) {
    ListenerContainer container = run.container();
    Method method = container.method().declaration();
    return commit(container, run.mode()) != Delivery.Commit.ON_RETURN
        && run.trace().events().stream().anyMatch(Event::isWorkOrUnseenWork)
        && method.site().contains(container.annotation().site())
        && method.parameters().stream()
            .noneMatch(parameter -> CAN_COMMIT.contains(parameter.type().simpleName()))
        && container.acknowledgment().stream()
            .flatMap(container.method()::usesOf)
            .findAny()
            .isEmpty();
  }
}
