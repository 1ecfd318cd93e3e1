package dev.eoslint.analyzer.dialect.spring;

import dev.eoslint.analyzer.dialect.inject.AnnotationValue;
import dev.eoslint.analyzer.dialect.spring.bean.MergedAnnotations;
import dev.eoslint.analyzer.dialect.spring.bean.SpringBeans;
import dev.eoslint.analyzer.dialect.spring.delivery.ProxyAnnotations;
import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.spi.FrameworkModel;
import dev.eoslint.analyzer.engine.spi.Invocation;
import dev.eoslint.analyzer.engine.spi.ThirdPartySemantics;
import dev.eoslint.analyzer.engine.state.HeapObject;
import dev.eoslint.analyzer.engine.state.State;
import dev.eoslint.analyzer.ir.Expression;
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
final class EventSemantics implements ThirdPartySemantics, FrameworkModel {

  private static final String CONTEXT = "org.springframework.context.";
  private static final String ANNOTATION = CONTEXT + "event.EventListener";
  private static final Set<String> PUBLISHERS =
      Set.of(
          CONTEXT + "ApplicationEventPublisher",
          CONTEXT + "ApplicationContext",
          CONTEXT + "ConfigurableApplicationContext");

  private static final String AGGREGATE = "org.springframework.data.domain.AbstractAggregateRoot";
  private static final Set<String> REGISTERING = Set.of("registerEvent", "andEvent");
  private static final String REGISTERED = "registered domain events";

  private final SpringBeans beans;
  private final Deferred<List<Subscription>> subscriptions =
      new Deferred<>(this::findSubscriptions);

  private record Subscription(MethodSymbol method, String eventType) {}

  EventSemantics(SpringBeans beans) {
    this.beans = beans;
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
        .filter(subscription -> types.contains(subscription.eventType()))
        .map(Subscription::method)
        .filter(
            method ->
                ProxyAnnotations.reachesTransactionalListeners(call.frame())
                    || MergedAnnotations.on(method, MethodProxies.EVENT_LISTENER).isEmpty())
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
        .forEach(
            type -> {
              names.add(type.name());
              type.symbol().ifPresent(symbol -> names.addAll(symbol.superTypeNames()));
            });
    return names;
  }

  private List<Subscription> findSubscriptions() {
    List<Subscription> found = new ArrayList<>();
    for (TypeSymbol type :
        Stream.of("EventListener", "TransactionalEventListener")
            .flatMap(word -> beans.typesMentioning(word).stream())
            .distinct()
            .toList()) {
      for (MethodSymbol method : MergedAnnotations.methodsOf(type)) {
        Stream.concat(
                MergedAnnotations.on(method, ANNOTATION).stream(),
                MergedAnnotations.on(method, MethodProxies.EVENT_LISTENER).stream()
                    .filter(
                        listener ->
                            !ProxyAnnotations.constant(listener, "phase").equals("AFTER_ROLLBACK")))
            .forEach(
                annotation ->
                    found.addAll(subscriptions(method, annotation.elements("value", "classes"))));
      }
    }
    for (TypeSymbol type : beans.components("ApplicationListener")) {
      type.methods("onApplicationEvent", 1).stream()
          .findFirst()
          .ifPresent(method -> found.addAll(subscriptions(method, List.of())));
    }
    return found;
  }

  private static List<Subscription> subscriptions(
      MethodSymbol method, List<AnnotationValue> classes) {
    Stream<JavaType> types =
        classes.isEmpty()
            ? method.parameterTypes()
            : classes.stream()
                .flatMap(
                    value ->
                        value.expression() instanceof Expression.ClassLiteral literal
                            ? Stream.of(value.scope().resolve(literal.type()))
                            : Stream.empty());
    return types.map(type -> new Subscription(method, type.name())).toList();
  }
}
