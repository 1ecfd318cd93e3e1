package dev.eoslint.analyzer.dialect.spring.listener;

import dev.eoslint.analyzer.dialect.inject.Execution;
import dev.eoslint.analyzer.dialect.spi.ModuleContext;
import dev.eoslint.analyzer.dialect.spring.bean.ContainerCustomizers;
import dev.eoslint.analyzer.dialect.spring.bean.SpringBeans;
import dev.eoslint.analyzer.dialect.spring.bean.SpringTypes;
import dev.eoslint.analyzer.dialect.spring.factory.AutoConfiguration;
import dev.eoslint.analyzer.dialect.spring.factory.ListenerIds;
import dev.eoslint.analyzer.dialect.spring.factory.Overrides;
import dev.eoslint.analyzer.dialect.spring.factory.ProducerFactories;
import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.spi.Engine;
import dev.eoslint.analyzer.engine.spi.Invocation;
import dev.eoslint.analyzer.engine.spi.LibrarySemantics;
import dev.eoslint.analyzer.engine.state.HeapObject;
import dev.eoslint.analyzer.engine.state.Sequences;
import dev.eoslint.analyzer.engine.state.State;
import dev.eoslint.analyzer.facts.ClientFact;
import dev.eoslint.analyzer.facts.FactCollector;
import dev.eoslint.analyzer.facts.ListenerInCode;
import dev.eoslint.analyzer.kafka.ClientRole;
import dev.eoslint.analyzer.model.AssumedPipeline;
import dev.eoslint.analyzer.model.ClientConfig;
import dev.eoslint.analyzer.model.CoverageGap;
import dev.eoslint.analyzer.model.Framework;
import dev.eoslint.analyzer.model.ReplyContainer;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.model.Value;
import dev.eoslint.analyzer.symbols.JavaType;
import dev.eoslint.analyzer.symbols.TypeSymbol;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Follows the containers that an application builds itself, from {@code ContainerProperties} or
 * with {@code createContainer}.
 *
 * <p>A container and its properties are one object here. Settings can come in any order, so each
 * call describes it anew.
 */
public final class ContainersInCode implements LibrarySemantics {

  private static final String PACKAGE = SpringTypes.KAFKA + "listener.";
  private static final Set<String> CONTAINERS =
      Set.of(
          PACKAGE + "KafkaMessageListenerContainer",
          PACKAGE + "ConcurrentMessageListenerContainer");
  private static final Set<String> LISTENER_SETTERS =
      Set.of("setMessageListener", "setupMessageListener");

  private final ModuleContext module;
  private final FactCollector facts;
  private final ProducerFactories producers;
  private final ListenerConsumers consumers;
  private final ListenerContainers factories;
  private final Map<Key, Draft> drafts = new LinkedHashMap<>();

  /** The calls that set a listener, and what they set it on. */
  private final Map<Site, Set<Draft>> registrations = new LinkedHashMap<>();

  private record Key(int execution, int object) {}

  private static final class Draft {
    private final List<Value> topics;
    private Optional<Site> creation = Optional.empty();
    private Optional<ClientFact> factory = Optional.empty();
    private Overrides overrides = new Overrides(List.of(), true);
    private List<Site> listeners = List.of();
    private boolean transactional;
    private boolean forReplies;
    private boolean mayBeUnused;
    private Optional<ClientFact> producer = Optional.empty();
    private Optional<ClientFact> consumer = Optional.empty();

    Draft(List<Value> topics) {
      this.topics = topics;
    }

    boolean isFollowed() {
      return consumer.isPresent() && !listeners.isEmpty();
    }
  }

  public ContainersInCode(
      ModuleContext module,
      SpringBeans beans,
      AutoConfiguration boot,
      ProducerFactories producers) {
    this.factories = new ListenerContainers(beans, boot, new ContainerCustomizers(module), module);
    this.module = module;
    this.facts = module.facts();
    this.producers = producers;
    this.consumers = new ListenerConsumers(module, beans, boot);
  }

  @Override
  public boolean followsSubclassesOf(String qualifiedName) {
    return SpringTypes.isReplyingTemplate(qualifiedName);
  }

  @Override
  public Optional<AbstractValue> call(Invocation call) {
    if (call.creates(SpringTypes.CONTAINER_PROPERTIES)) {
      return Optional.of(
          allocate(SpringTypes.CONTAINER_PROPERTIES, new Draft(topicsIn(call)), call));
    } else if (call.method().equals("<init>") && CONTAINERS.contains(call.typeName())) {
      Draft draft = draftOf(call.argumentOrOpaque(1)).orElseGet(() -> new Draft(List.of()));
      create(draft, call.argumentOrOpaque(0), call.site());
      return Optional.of(allocate(call.typeName(), draft, call));
    } else if (call.method().equals("createContainer")
        && SpringTypes.declaredAs(SpringTypes.CONTAINER_FACTORY).contains(call.typeName())) {
      Execution at = Execution.of(call);
      AbstractValue factory =
          call.receiver()
              .filter(known -> !known.references().isEmpty())
              .or(() -> factories.onlyBootFactory(at))
              .orElseGet(AbstractValue::opaque);
      return Optional.of(
          allocate(
              PACKAGE + "ConcurrentMessageListenerContainer",
              madeBy(factory, topicsIn(call), call.site(), at),
              call));
    } else if (call.method().equals("<init>") && SpringTypes.isReplyingTemplate(call.typeName())) {
      takeReplies(call);
    } else if (call.arguments().size() >= 2) {
      // A library that is given both parts makes the container, as Spring Integration's DSL does.
      draftOf(call.argumentOrOpaque(1))
          .filter(draft -> draft.creation.isEmpty())
          .ifPresent(draft -> create(draft, call.argumentOrOpaque(0), call.site()));
    }
    Optional<Draft> draft = call.receiver().flatMap(this::draftOf);
    if (LISTENER_SETTERS.contains(call.method())
        || Set.of("registerEndpoint", "registerListenerContainer").contains(call.method())) {
      if (SpringTypes.isKnown(call.typeName())) {
        registrations
            .computeIfAbsent(call.site(), first -> new LinkedHashSet<>())
            .addAll(draft.stream().toList());
      }
    }
    return draft.flatMap(known -> change(known, call));
  }

  /**
   * Marks the container that a replying template is made with, unless a subclass has its own code
   * for the records. Source: the constructor of {@code ReplyingKafkaTemplate}, which sets itself as
   * the listener.
   */
  private void takeReplies(Invocation constructor) {
    TypeSymbol caller = constructor.frame().type();
    if (caller.superTypeNames().contains(constructor.typeName())
        && caller
            .declaredMethods(method -> method.name().equals("onMessage"))
            .findAny()
            .isPresent()) {
      return;
    }
    constructor.argumentOrOpaque(1).alternatives().stream()
        .flatMap(container -> draftOf(container).stream())
        .forEach(draft -> draft.forReplies = true);
  }

  private Draft madeBy(AbstractValue factory, List<Value> topics, Site site, Execution at) {
    Draft draft = new Draft(topics);
    factories.managerOf(factory, at).ifPresent(manager -> manage(draft, manager, at));
    at.attribute(factory, ContainerSemantics.CONSUMER_OVERRIDES)
        .ifPresent(map -> draft.overrides = Overrides.of(map, at.state()));
    create(
        draft,
        at.attribute(factory, ContainerSemantics.CONSUMERS).orElseGet(AbstractValue::opaque),
        site);
    return draft;
  }

  private void create(Draft draft, AbstractValue consumerFactory, Site site) {
    draft.creation = Optional.of(site);
    draft.factory = consumerFactory.onlyObject().flatMap(facts::client);
    describe(draft);
  }

  private Optional<AbstractValue> change(Draft draft, Invocation call) {
    AbstractValue argument = call.argumentOrOpaque(0);
    switch (call.method()) {
      case "getContainerProperties" -> {
        return Optional.of(allocate(SpringTypes.CONTAINER_PROPERTIES, draft, call));
      }
      case "setMessageListener", "setupMessageListener" ->
          draft.listeners =
              argument.alternatives().stream()
                  .flatMap(each -> codeOf(each, call.state()).stream())
                  .toList();
      case "setTransactionManager", "setKafkaAwareTransactionManager" ->
          manage(draft, argument, Execution.of(call));
      case "setKafkaConsumerProperties" -> draft.overrides = Overrides.of(argument, call.state());
      case "getKafkaConsumerProperties" -> draft.overrides = Overrides.UNKNOWN;
      default -> {
        return Optional.empty();
      }
    }
    describe(draft);
    return Optional.of(AbstractValue.opaque());
  }

  private void manage(Draft draft, AbstractValue manager, Execution at) {
    draft.transactional = SpringTypes.isKafkaAware(manager, at.state());
    draft.producer = producers.of(manager, at);
    if (draft.transactional) {
      producers.addListener(draft.producer, ListenerIds.Listener.OF_RECORDS);
    }
  }

  private void describe(Draft draft) {
    draft.consumer =
        draft.factory.map(factory -> consumers.of(factory, draft.overrides, draft.topics));
    if (draft.isFollowed()) {
      ClientFact consumer = draft.consumer.orElseThrow();
      Site container = draft.creation.orElseThrow();
      facts
          .containers()
          .describe(
              draft,
              draft.listeners.stream()
                  .map(code ->
                      new ListenerInCode(
                          container, code, consumer, draft.transactional, draft.producer))
                  .toList());
    }
  }

  /**
   * Adds a container for each transactional factory whose containers are made out of view: for
   * endpoints that code registers, or by a library. Beside annotated listeners, and without such
   * code, a factory is just unused. One that a library module declares for all its users may be.
   */
  public void addUnseen(Engine engine) {
    SpringBeans beans = factories.beans();
    Optional<TypeSymbol> user =
        Stream.of("MethodKafkaListenerEndpoint", "KafkaListenerEndpoint")
            .flatMap(word -> beans.typesMentioning(word).stream())
            .findFirst();
    if (user.isEmpty() && beans.mentions("KafkaListener")) {
      return;
    }
    for (SpringBeans.Bean bean : factories.ownFactories()) {

      facts.startExecution(Optional.empty());
      Execution at = Execution.start(bean.method().owner(), engine);
      Draft draft = addUnseen(factories.boot().beanFactory().create(bean, at), bean.site(), at);
      draft.mayBeUnused = user.isEmpty() && module.isInLibraryModule(bean.site());
    }
    if (user.isPresent()) {
      facts.startExecution(Optional.empty());
      Execution at = Execution.start(user.get(), engine);
      factories
          .onlyBootFactory(at)
          .ifPresent(factory -> addUnseen(factory, user.get().declaration().nameSite(), at));
    }
  }

  private Draft addUnseen(AbstractValue factory, Site site, Execution at) {
    Draft draft = madeBy(factory, List.of(), site, at);
    Optional<Site> source = draft.factory.map(ClientFact::creation);
    if (draft.transactional
        && drafts.values().stream()
            .noneMatch(seen ->
                seen.transactional && seen.factory.map(ClientFact::creation).equals(source))) {
      factory.onlyObject().ifPresent(id -> drafts.put(new Key(facts.execution(), id), draft));
    }
    return draft;
  }

  /** The settings of a transactional container count even if no listener is seen to run in it. */
  private void assumePipelines() {
    Set<Site> shown =
        facts.pipelines().stream()
            .filter(pipeline -> !pipeline.transactions().isEmpty())
            .flatMap(pipeline -> pipeline.consumer().stream())
            .map(ClientFact::creation)
            .collect(Collectors.toSet());
    for (Draft draft : new LinkedHashSet<>(drafts.values())) {
      draft
          .consumer
          .filter(consumer -> draft.transactional && !shown.contains(consumer.creation()))
          .ifPresent(consumer -> {
            Site producer =
                draft.producer.map(ClientFact::creation).or(() -> draft.creation).orElseThrow();
            facts.see(
                AssumedPipeline.class,
                model ->
                    new AssumedPipeline(model.consumer(consumer), producer, draft.mayBeUnused));
          });
    }
  }

  /** Adds the consumers, and a gap for each listener whose container is not known. */
  public void finish() {
    drafts.values().stream().filter(draft -> draft.forReplies).distinct().forEach(this::addReplies);
    drafts.values().stream()
        .distinct()
        .flatMap(draft -> draft.consumer.stream())
        .forEach(facts::addConsumer);
    assumePipelines();
    registrations.forEach((site, targets) -> {
      if (targets.stream().noneMatch(Draft::isFollowed)) {
        facts.addGap(
            new CoverageGap(
                site,
                CoverageGap.Kind.UNRESOLVED_FACTORY,
                "A listener that is registered in code was not checked against its container.",
                "Declare it with @KafkaListener, or review its container manually."));
      }
    });
  }

  /**
   * Adds a reply container. Its consumer is a reader like any other, even if its factory is
   * unknown.
   */
  private void addReplies(Draft draft) {
    draft.creation.ifPresent(site -> {
      facts.see(new ReplyContainer(site));
      if (draft.consumer.isEmpty()) {
        ClientFact unknown =
            new ClientFact(
                site, Framework.SPRING_KAFKA, List.of(ClientConfig.unknown(ClientRole.CONSUMER)));
        draft.consumer = Optional.of(consumers.of(unknown, draft.overrides, draft.topics));
      }
    });
  }

  private AbstractValue allocate(String type, Draft draft, Invocation call) {
    AbstractValue.Reference object = call.newObject(type, Map.of());
    drafts.put(new Key(facts.execution(), object.id()), draft);
    return object;
  }

  private Optional<Draft> draftOf(AbstractValue value) {
    return value.onlyObject().map(id -> drafts.get(new Key(facts.execution(), id)));
  }

  private static List<Value> topicsIn(Invocation call) {
    return call.arguments().stream()
        .flatMap(each ->
            Sequences.fixed(each, call.state()).isEmpty()
                ? Stream.of(each)
                : Sequences.fixed(each, call.state()).stream())
        .map(AbstractValue::asValue)
        .toList();
  }

  private static Optional<Site> codeOf(AbstractValue listener, State state) {
    return state
        .object(listener, HeapObject.Closure.class)
        .map(closure -> closure.code().site())
        .or(() ->
            state
                .object(listener, HeapObject.Instance.class)
                .map(HeapObject.Instance::type)
                .or(() -> listener.typeIfOpaque().flatMap(JavaType::symbol))
                .map(type -> type.declaration().site()));
  }
}
