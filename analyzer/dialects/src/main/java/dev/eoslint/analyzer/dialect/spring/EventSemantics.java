package dev.eoslint.analyzer.dialect.spring;

import dev.eoslint.analyzer.dialect.inject.AnnotationValue;
import dev.eoslint.analyzer.dialect.spring.bean.MergedAnnotations;
import dev.eoslint.analyzer.dialect.spring.bean.SpringBeans;
import dev.eoslint.analyzer.dialect.spring.delivery.ProxyAnnotations;
import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.domain.Frame;
import dev.eoslint.analyzer.engine.spi.EventRoutes;
import dev.eoslint.analyzer.engine.spi.FrameworkModel;
import dev.eoslint.analyzer.engine.spi.Invocation;
import dev.eoslint.analyzer.engine.spi.ThirdPartySemantics;
import dev.eoslint.analyzer.engine.state.HeapObject;
import dev.eoslint.analyzer.engine.state.State;
import dev.eoslint.analyzer.facts.FactCollector;
import dev.eoslint.analyzer.facts.Transactions;
import dev.eoslint.analyzer.ir.Expression;
import dev.eoslint.analyzer.model.Grounds;
import dev.eoslint.analyzer.source.Deferred;
import dev.eoslint.analyzer.symbols.JavaType;
import dev.eoslint.analyzer.symbols.MethodSymbol;
import dev.eoslint.analyzer.symbols.TypeSymbol;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * {@code publishEvent}, which calls the matching event listeners on the publishing thread, and the
 * domain events that a repository publishes.
 *
 * <p>Source: {@code SimpleApplicationEventMulticaster} of the Spring Framework, and {@code
 * EventPublishingRepositoryProxyPostProcessor} of Spring Data.
 */
final class EventSemantics implements ThirdPartySemantics, FrameworkModel, EventRoutes {

  private static final String CONTEXT = "org.springframework.context.";
  private static final String ANNOTATION = CONTEXT + "event.EventListener";
  private static final Set<String> PUBLISHERS =
      Set.of(
          CONTEXT + "ApplicationEventPublisher",
          CONTEXT + "ApplicationContext",
          CONTEXT + "ConfigurableApplicationContext");

  private static final String AGGREGATE = "org.springframework.data.domain.AbstractAggregateRoot";
  private static final Set<String> REGISTERING = Set.of("registerEvent", "andEvent");
  private static final String OBJECT = "java.lang.Object";
  private static final String MODULE_LISTENER = "ApplicationModuleListener";
  private static final String REGISTERED = "registered domain events";

  private final SpringBeans beans;
  private final Deferred<List<Subscription>> subscriptions =
      new Deferred<>(this::findSubscriptions);

  private final FactCollector facts;

  /** When a listener gets its event. */
  private enum Phase {
    AT_ONCE,
    BEFORE_COMMIT,
    AFTER_COMMIT,
    /** After a rollback too, which is not followed. */
    AT_END,
    /** Only after a rollback, or in a transaction of Spring Modulith. */
    NOT_FOLLOWED
  }

  private record Subscription(MethodSymbol method, JavaType event, Phase phase) {
    boolean takes(Set<String> types) {
      return types.contains(event.name()) || event.is(OBJECT);
    }

    boolean isDelivered(Frame publisher) {
      return phase == Phase.AT_ONCE
          || (phase == Phase.BEFORE_COMMIT && Transactions.around(publisher).database().isPresent())
          || (phase != Phase.NOT_FOLLOWED
              && ProxyAnnotations.reachesTransactionalListeners(publisher));
    }
  }

  EventSemantics(SpringBeans beans, FactCollector facts) {
    this.beans = beans;
    this.facts = facts;
  }

  @Override
  public List<String> listenerWords() {
    return List.of("EventListener", "ApplicationListener");
  }

  @Override
  public List<String> publisherWordsOf(MethodSymbol method) {
    Stream<Subscription> own =
        method.declaration().name().equals("onApplicationEvent")
            ? subscriptions(method, List.of(), Phase.AT_ONCE).stream()
            : subscriptionsOf(method).stream();
    return own.filter(each -> each.phase() == Phase.AT_ONCE || each.phase() == Phase.BEFORE_COMMIT)
        .flatMap(each -> publisherWordsOf(each.event()))
        .toList();
  }

  /** Spring publishes its own events. A type of the JDK says too little to find those of others. */
  private static Stream<String> publisherWordsOf(JavaType event) {
    TypeSymbol own = event.symbol().orElse(null);
    if (own != null) {
      return Stream.concat(Stream.of(own), own.project().subtypesOf(own))
          .map(TypeSymbol::displayName);
    } else if (event.name().startsWith("java.") || event.is(CONTEXT + "ApplicationEvent")) {
      return Stream.concat(Stream.of("publishEvent"), REGISTERING.stream().sorted());
    }
    return event.isVariable() || event.name().startsWith("org.springframework.")
        ? Stream.empty()
        : Stream.of(event.simpleName());
  }

  @Override
  public void observe(Invocation call) {
    if (call.method().equals("publishEvent")
        && call.type()
            .flatMap(JavaType::symbol)
            .filter(own -> !own.methods(call.method(), 1).isEmpty())
            .isEmpty()
        && mayHaveUnseenListeners(call)) {
      facts
          .flows()
          .running()
          .ifPresent(flow ->
              flow.noteUnseenWork(
                  Grounds.open(
                      Grounds.GapKind.ANALYSIS_LIMIT,
                      Grounds.Doubt.LOSS_AND_DUPLICATE,
                      call.site(),
                      "Not all listeners of this event are followed.",
                      "Call what handles it directly.")));
    }
  }

  /**
   * Returns whether the type of an event is not known, or one of its listeners is not followed from
   * here.
   */
  private boolean mayHaveUnseenListeners(Invocation publish) {
    AbstractValue event = publish.argumentOrOpaque(0);
    Set<String> types = typesOf(event, publish.state());
    // The library that declares an event can also have @Async listeners for it.
    return (event.references().isEmpty() && event.typeIfOpaque().isEmpty())
        || (event.typeIfOpaque().filter(it -> it.symbol().isEmpty()).isPresent()
            && beans.mentions("EnableAsync"))
        || subscriptions.get().stream()
            .filter(each -> each.phase() == Phase.AT_END || !each.isDelivered(publish.frame()))
            .anyMatch(each -> each.takes(types) || mayReceive(each, event));
  }

  /** Returns whether a listener takes any event, or a subtype of what is known of this one. */
  private static boolean mayReceive(Subscription listener, AbstractValue event) {
    return listener.method().parameterTypes().findAny().isEmpty()
        || listener
            .method()
            .parameterTypes()
            .anyMatch(type ->
                type.symbol().isEmpty()
                    || event
                        .typeIfOpaque()
                        .filter(known ->
                            known.symbol().isEmpty()
                                || type.symbol()
                                    .orElseThrow()
                                    .superTypeNames()
                                    .contains(known.name()))
                        .isPresent());
  }

  @Override
  public boolean knowsType(String qualifiedName) {
    return qualifiedName.equals(ANNOTATION) || PUBLISHERS.contains(qualifiedName);
  }

  @Override
  public Optional<AbstractValue> call(Invocation call) {
    AbstractValue event = call.argumentOrOpaque(0);
    if (call.method().equals("publishEvent")
        && PUBLISHERS.contains(call.typeName())
        && isSynchronous()) {
      publish(event, call);
      return Optional.of(AbstractValue.opaque());
    } else if (call.isOn(AGGREGATE) && REGISTERING.contains(call.method()) && isSynchronous()) {
      call.state().shared(REGISTERED, registered(call.state()).with(event));
      return call.method().equals("andEvent") ? call.receiver() : Optional.of(event);
    }
    return Optional.empty();
  }

  /** A repository publishes the events of the aggregate that it has saved or deleted. */
  @Override
  public void afterCall(Invocation call) {
    if ((call.method().startsWith("save") || call.method().startsWith("delete"))
        && call.type().filter(EventSemantics::isRepository).isPresent()
        && call.arguments().stream().anyMatch(entity -> mayBeAggregate(entity, call.state()))) {
      List<AbstractValue> events = registered(call.state()).elements();
      if (!events.isEmpty()) {
        call.state().shared(REGISTERED, HeapObject.Sequence.ofJust(List.of()));
        events.forEach(event -> publish(event, call));
      }
    }
  }

  private static boolean isRepository(JavaType type) {
    return Stream.concat(
            Stream.of(type.name()),
            type.symbol().stream().flatMap(own -> own.superTypeNames().stream()))
        .anyMatch(
            name -> name.startsWith("org.springframework.data.") && name.endsWith("Repository"));
  }

  private static boolean mayBeAggregate(AbstractValue entity, State state) {
    Set<String> types = typesOf(entity, state);
    return types.contains(AGGREGATE) || types.stream().allMatch(type -> type.startsWith("java."));
  }

  private static HeapObject.Sequence registered(State state) {
    return state
        .singleton(REGISTERED)
        .flatMap(id -> state.object(id, HeapObject.Sequence.class))
        .orElseGet(() -> HeapObject.Sequence.ofJust(List.of()));
  }

  /** A multicaster of the application usually exists to hand events to an executor. */
  private boolean isSynchronous() {
    return beans.named("applicationEventMulticaster").isEmpty();
  }

  private void publish(AbstractValue event, Invocation call) {
    Set<String> types = typesOf(event, call.state());
    subscriptions.get().stream()
        .filter(each -> each.takes(types) && each.isDelivered(call.frame()))
        .map(Subscription::method)
        .distinct()
        .forEach(method -> deliver(method, event, call));
  }

  private static void deliver(MethodSymbol method, AbstractValue event, Invocation call) {
    AbstractValue bean = call.engine().singleton(method.owner(), call.state());
    call.engine().invoke(method, bean, List.of(event), call.state(), call.frame(), call.site());
  }

  private static Set<String> typesOf(AbstractValue event, State state) {
    Set<String> names = new HashSet<>();
    Stream.concat(
            state.objects(event, HeapObject.Instance.class).stream()
                .map(instance -> JavaType.of(instance.type())),
            event.typeIfOpaque().stream())
        .forEach(type -> {
          names.add(type.name());
          type.symbol().ifPresent(symbol -> names.addAll(symbol.superTypeNames()));
        });
    return names;
  }

  private List<Subscription> findSubscriptions() {
    List<Subscription> found = new ArrayList<>();
    for (TypeSymbol type :
        Stream.of("EventListener", "TransactionalEventListener", MODULE_LISTENER)
            .flatMap(word -> beans.typesMentioning(word).stream())
            .distinct()
            .toList()) {
      for (MethodSymbol method : MergedAnnotations.methodsOf(type)) {
        found.addAll(subscriptionsOf(method));
      }
    }
    for (TypeSymbol type : beans.components("ApplicationListener")) {
      type.methods("onApplicationEvent", 1).stream()
          .findFirst()
          .ifPresent(method -> found.addAll(subscriptions(method, List.of(), Phase.AT_ONCE)));
    }
    return found;
  }

  private static List<Subscription> subscriptionsOf(MethodSymbol method) {
    if (method.declaration().hasAnnotation(MODULE_LISTENER)) {
      return subscriptions(method, List.of(), Phase.NOT_FOLLOWED);
    }
    Stream<Subscription> transactional =
        MergedAnnotations.on(method, MethodProxies.EVENT_LISTENER).stream()
            .flatMap(listener ->
                subscriptions(
                    method,
                    listener.elements("value", "classes"),
                    switch (ProxyAnnotations.constant(listener, "phase")) {
                      case "AFTER_ROLLBACK" -> Phase.NOT_FOLLOWED;
                      case "AFTER_COMPLETION" -> Phase.AT_END;
                      case "BEFORE_COMMIT" -> Phase.BEFORE_COMMIT;
                      default -> Phase.AFTER_COMMIT;
                    })
                    .stream());
    return Stream.concat(
            transactional,
            MergedAnnotations.on(method, ANNOTATION).stream()
                .flatMap(listener ->
                    subscriptions(method, listener.elements("value", "classes"), Phase.AT_ONCE)
                        .stream()))
        .toList();
  }

  private static List<Subscription> subscriptions(
      MethodSymbol method, List<AnnotationValue> classes, Phase phase) {
    Stream<JavaType> types =
        classes.isEmpty()
            ? method.parameterTypes()
            : classes.stream()
                .flatMap(value ->
                    value.expression() instanceof Expression.ClassLiteral literal
                        ? Stream.of(value.scope().resolve(literal.type()))
                        : Stream.empty());
    return types.map(type -> new Subscription(method, type, phase)).toList();
  }
}
