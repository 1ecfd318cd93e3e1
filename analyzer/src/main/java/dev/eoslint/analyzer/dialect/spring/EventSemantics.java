package dev.eoslint.analyzer.dialect.spring;

import dev.eoslint.analyzer.dialect.inject.AnnotationValue;
import dev.eoslint.analyzer.dialect.spring.bean.MergedAnnotations;
import dev.eoslint.analyzer.dialect.spring.bean.SpringBeans;
import dev.eoslint.analyzer.dialect.spring.delivery.ProxyAnnotations;
import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.spi.Invocation;
import dev.eoslint.analyzer.engine.spi.LibrarySemantics;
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
 * {@code publishEvent}, which calls the matching event listeners on the publishing thread.
 *
 * <p>Source: {@code SimpleApplicationEventMulticaster} of the Spring Framework.
 */
final class EventSemantics implements LibrarySemantics {

  private static final String CONTEXT = "org.springframework.context.";
  private static final String ANNOTATION = CONTEXT + "event.EventListener";
  private static final Set<String> PUBLISHERS =
      Set.of(
          CONTEXT + "ApplicationEventPublisher",
          CONTEXT + "ApplicationContext",
          CONTEXT + "ConfigurableApplicationContext");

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
    // A multicaster of the application usually exists to hand events to an executor.
    if (!call.method().equals("publishEvent")
        || !PUBLISHERS.contains(call.typeName())
        || !beans.named("applicationEventMulticaster").isEmpty()) {
      return Optional.empty();
    }
    Set<String> types = typesOf(call.argument(0).orElseGet(AbstractValue::opaque), call.state());
    subscriptions.get().stream()
        .filter(subscription -> types.contains(subscription.eventType()))
        .map(Subscription::method)
        .distinct()
        .forEach(method -> deliver(method, call));
    return Optional.of(AbstractValue.opaque());
  }

  private static void deliver(MethodSymbol method, Invocation call) {
    AbstractValue bean = call.engine().singleton(method.owner(), call.state(), call.frame());
    call.engine().invoke(method, bean, call.arguments(), call.state(), call.frame(), call.site());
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
    for (TypeSymbol type : beans.typesMentioning("EventListener")) {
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
            ? method.declaration().parameters().stream()
                .map(parameter -> method.owner().resolve(parameter.type()))
            : classes.stream()
                .flatMap(
                    value ->
                        value.expression() instanceof Expression.ClassLiteral literal
                            ? Stream.of(value.scope().resolve(literal.type()))
                            : Stream.empty());
    return types.map(type -> new Subscription(method, type.name())).toList();
  }
}
