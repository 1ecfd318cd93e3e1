package dev.eoslint.analyzer.dialect.aop;

import dev.eoslint.analyzer.config.spring.SpringEnvironment;
import dev.eoslint.analyzer.dialect.spi.ModuleContext;
import dev.eoslint.analyzer.dialect.spring.bean.MergedAnnotation;
import dev.eoslint.analyzer.dialect.spring.bean.MergedAnnotations;
import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.domain.Frame;
import dev.eoslint.analyzer.engine.spi.Engine;
import dev.eoslint.analyzer.engine.spi.FrameworkModel;
import dev.eoslint.analyzer.engine.spi.Invocation;
import dev.eoslint.analyzer.engine.state.HeapObject;
import dev.eoslint.analyzer.engine.state.State;
import dev.eoslint.analyzer.symbols.JavaType;
import dev.eoslint.analyzer.symbols.MethodSymbol;
import dev.eoslint.analyzer.symbols.TypeSymbol;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The code that takes the failure of a client which is generated from an interface: the fallback of
 * a Feign client, or the fallback method of an annotation.
 *
 * <p>Source: {@code FeignCircuitBreakerInvocationHandler} of Spring Cloud OpenFeign.
 */
public record ClientFallbacks(ModuleContext module) implements FrameworkModel {
  private static final String FEIGN = "org.springframework.cloud.openfeign.FeignClient";

  /** Without one of these, Feign ignores the fallback. */
  private static final List<String> SWITCHES =
      List.of(
          "spring.cloud.openfeign.circuitbreaker.enabled",
          "feign.circuitbreaker.enabled",
          "feign.hystrix.enabled",
          "feign.sentinel.enabled");

  /** Returns whether the library of {@code call} gives a failure to a fallback. */
  public boolean takesFailureOf(Invocation call) {
    return call.receiverAttribute("fallback").isPresent() || hasFallback(call);
  }

  private boolean hasFallback(Invocation call) {
    return clientOf(call).isPresent()
        && (feign(call).isPresent() || !fallbackMethods(call).isEmpty());
  }

  @Override
  public void afterCall(Invocation call) {
    if (!hasFallback(call)) {
      return;
    }
    State state = call.state().fork();
    Frame frame = call.frame().inScope(new Frame.ExceptionHandler(call.site()));
    Engine engine = call.engine();
    for (MethodSymbol method : fallbackMethods(call)) {
      List<AbstractValue> arguments =
          Stream.concat(call.arguments().stream(), Stream.of(AbstractValue.opaque())).toList();
      engine.invoke(method, AbstractValue.opaque(), arguments, state, frame, call.site());
    }
    for (AbstractValue fallback :
        feign(call).map(found -> fallbacks(found, call, state, frame)).orElseGet(List::of)) {
      state.objects(fallback, HeapObject.Instance.class).stream()
          .flatMap(object -> implementation(object.type(), call.method(), call.arguments().size()))
          .findFirst()
          .ifPresentOrElse(
              method ->
                  engine.invoke(method, fallback, call.arguments(), state, frame, call.site()),
              () -> engine.run(fallback, call.arguments(), state, frame, Engine.Timing.MAYBE));
    }
  }

  private static List<AbstractValue> fallbacks(
      MergedAnnotation feign, Invocation call, State state, Frame frame) {
    Engine engine = call.engine();
    return Stream.concat(
            RetryPolicies.typesIn(feign, "fallback").map(type -> engine.singleton(type, state)),
            RetryPolicies.typesIn(feign, "fallbackFactory")
                .flatMap(factory ->
                    implementation(factory, "create", 1)
                        .map(create ->
                            engine.invoke(
                                create,
                                engine.singleton(factory, state),
                                List.of(AbstractValue.opaque()),
                                state,
                                frame,
                                call.site()))))
        .toList();
  }

  private static Stream<MethodSymbol> implementation(TypeSymbol type, String name, int parameters) {
    return type.methods(name, parameters).stream()
        .filter(method -> method.declaration().body().isPresent())
        .limit(1);
  }

  private static Optional<TypeSymbol> clientOf(Invocation call) {
    return call.type().flatMap(JavaType::symbol).filter(TypeSymbol::isInterface);
  }

  private static List<MethodSymbol> fallbackMethods(Invocation call) {
    return clientOf(call).stream()
        .flatMap(client -> client.methods(call.method(), call.arguments().size()).stream())
        .flatMap(method -> new RetryPolicies(method).all().stream())
        .flatMap(policy -> policy.recoveries().stream())
        .map(RetryPolicies.Recovery::method)
        .distinct()
        .toList();
  }

  private Optional<MergedAnnotation> feign(Invocation call) {
    return clientOf(call).stream()
        .filter(client -> module.project().mentions("FeignClient"))
        .flatMap(client ->
            Stream.concat(
                Stream.of(client), client.project().subtypesMentioning(client, "FeignClient")))
        .flatMap(client -> MergedAnnotations.on(client, FEIGN).stream())
        .filter(found -> !found.elements("fallback", "fallbackFactory").isEmpty())
        .filter(found -> mayBeSwitchedOn())
        .findFirst();
  }

  private boolean mayBeSwitchedOn() {
    SpringEnvironment environment = module.configurations().springEnvironment();
    return !environment.complete()
        || SWITCHES.stream()
            .flatMap(key -> environment.views().stream().flatMap(view -> view.find(key).stream()))
            .anyMatch(property -> !property.value().text().equals(Optional.of("false")));
  }
}
