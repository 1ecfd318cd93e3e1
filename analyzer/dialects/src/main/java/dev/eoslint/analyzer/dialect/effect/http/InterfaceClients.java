package dev.eoslint.analyzer.dialect.effect.http;

import dev.eoslint.analyzer.dialect.effect.call.CallObjects;
import dev.eoslint.analyzer.dialect.effect.call.Draft;
import dev.eoslint.analyzer.dialect.effect.call.EffectReporter;
import dev.eoslint.analyzer.dialect.effect.call.OperationName;
import dev.eoslint.analyzer.dialect.effect.call.RequestKeys;
import dev.eoslint.analyzer.dialect.effect.catalogue.Catalogue;
import dev.eoslint.analyzer.dialect.effect.catalogue.Receiver;
import dev.eoslint.analyzer.dialect.effect.idempotency.WriteDescription;
import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.spi.Invocation;
import dev.eoslint.analyzer.engine.spi.ThirdPartySemantics;
import dev.eoslint.analyzer.engine.state.HeapObject.LibraryObject;
import dev.eoslint.analyzer.ir.Annotation;
import dev.eoslint.analyzer.model.EffectKind;
import dev.eoslint.analyzer.symbols.JavaType;
import dev.eoslint.analyzer.symbols.MethodSymbol;
import dev.eoslint.analyzer.symbols.TypeSymbol;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Clients that are interfaces of the project with annotations: of HTTP and of SOAP. */
public record InterfaceClients(
    Catalogue catalogue, EffectReporter reporter, RequestInterceptors interceptors)
    implements ThirdPartySemantics {

  /** Annotations that servers use as well: the interface must be declared a client. */
  private static final String SHARED = "org.springframework.web.bind.annotation.";

  private static final String FEIGN = "org.springframework.cloud.openfeign.FeignClient";

  /** A generated client can be built on any of these, so the interceptors of all count. */
  private static final List<String> OF_GENERATED_CLIENTS =
      List.of("spring", "web-client", "okhttp", "feign", "jax-rs", "apache");

  /** An annotation that makes a method a request. */
  private record RequestAnnotation(Annotation annotation, String name, String verb) {}

  @Override
  public Optional<AbstractValue> call(Invocation invocation) {
    Optional<TypeSymbol> client =
        invocation
            .type()
            .flatMap(type ->
                type.symbol()
                    .or(() -> invocation.frame().isWatched() ? type.generated() : Optional.empty()))
            .filter(TypeSymbol::isInterface);
    if (client.isEmpty() || invocation.receiver().isEmpty()) {
      return Optional.empty();
    }
    List<MethodSymbol> methods = methodsOf(client.get(), invocation);
    if (methods.size() != 1) {
      return Optional.empty();
    }
    return request(client.get(), methods.get(0))
        .map(request -> call(client.get(), methods.get(0), request, invocation))
        .or(() -> operation(client.get(), methods.get(0), invocation));
  }

  /** A client often has its methods from an interface that the build generates. */
  private static List<MethodSymbol> methodsOf(TypeSymbol client, Invocation call) {
    List<MethodSymbol> own = client.methods(call.method(), call.arguments().size());
    return own.isEmpty()
        ? client
            .allSuperTypes()
            .flatMap(parent -> parent.generated().stream())
            .flatMap(parent -> parent.methods(call.method(), call.arguments().size()).stream())
            .toList()
        : own;
  }

  /** An operation of a SOAP service; one that the project implements is not called from afar. */
  private Optional<AbstractValue> operation(
      TypeSymbol service, MethodSymbol method, Invocation invocation) {
    boolean isRemote =
        isMarked("soap", service) && service.project().subtypesOf(service).findAny().isEmpty();
    if (!isRemote) {
      return Optional.empty();
    }
    reportOperation(
        service.displayName() + "." + invocation.method(),
        OperationName.of(invocation.method()),
        invocation);
    return Optional.of(CallObjects.typed(method, invocation));
  }

  /** Reports a remote operation, which is judged by its name and the key in its request. */
  void reportOperation(String call, OperationName name, Invocation invocation) {
    Draft draft = Draft.empty();
    RequestKeys.keyedAmong(invocation.arguments(), invocation).forEach(draft::body);
    reporter.happens(
        EffectKind.REMOTE_CALL,
        call,
        name.describe(invocation).carrying(draft.keys(invocation)),
        invocation);
  }

  private boolean isMarked(String mark, TypeSymbol type) {
    return type.annotationTypes(type.declaration().annotations())
        .anyMatch(name -> catalogue.isMarked(mark, name));
  }

  @Override
  public boolean provides(TypeSymbol type) {
    return type.isInterface() && isMarked("provides", type);
  }

  private Optional<RequestAnnotation> request(TypeSymbol client, MethodSymbol method) {
    return method.declaration().annotations().stream()
        .flatMap(annotation -> request(annotation, method.owner()))
        .filter(request -> !request.name().startsWith(SHARED) || isFeign(client))
        .findFirst();
  }

  private Stream<RequestAnnotation> request(Annotation annotation, TypeSymbol owner) {
    String name = owner.resolveName(annotation.name()).map(JavaType::name).orElse("");
    return catalogue
        .verbOf(name)
        .map(verb -> new RequestAnnotation(annotation, name, verb))
        .stream();
  }

  private static boolean isFeign(TypeSymbol client) {
    return declaresFeign(client)
        || client
            .project()
            .subtypesMentioning(client, "FeignClient")
            .anyMatch(InterfaceClients::declaresFeign);
  }

  private static boolean declaresFeign(TypeSymbol type) {
    return type.lineage().stream()
        .flatMap(owner -> owner.annotationTypes(owner.declaration().annotations()))
        .anyMatch(FEIGN::equals);
  }

  private AbstractValue call(
      TypeSymbol client, MethodSymbol method, RequestAnnotation request, Invocation invocation) {
    Draft draft = AnnotatedRequest.of(request.annotation(), request.verb(), method, invocation);
    draft.family(family(request.name()));
    draft.base(CallObjects.constant(InterfaceAddress.of(client, method)));
    draft.call(client.displayName() + "." + invocation.method());
    return send(draft, method, invocation);
  }

  /** Sends a request, or returns it if {@code method} leaves that to its caller. */
  AbstractValue send(Draft draft, MethodSymbol method, Invocation invocation) {
    JavaType type = method.returnType();
    if (isLazy(type)) {
      draft.family(draft.family().orElse("web-client"));
      reporter.awaitsSubscriber(draft, () -> HttpRequests.describe(draft, invocation), invocation);
      return invocation
          .state()
          .reference(new LibraryObject(type, Optional.of(invocation.site()), draft.attributes()));
    }
    report(draft, invocation);
    return CallObjects.typed(method, invocation);
  }

  void report(Draft draft, Invocation invocation) {
    WriteDescription write = HttpRequests.describe(draft, invocation);
    for (String family : draft.family().map(List::of).orElse(OF_GENERATED_CLIENTS)) {
      write = interceptors.considered(write, Optional.of(family), invocation);
    }
    reporter.happens(
        EffectKind.HTTP,
        draft.call().orElseThrow(),
        IgnoredKeys.considered(write, draft, invocation),
        invocation);
  }

  private boolean isLazy(JavaType result) {
    return catalogue
        .rulesOf(result.name())
        .filter(rules -> rules.receiver() == Receiver.LAZY)
        .isPresent();
  }

  private static String family(String annotation) {
    if (annotation.startsWith("org.springframework.web.service.")) {
      return "spring";
    } else if (annotation.startsWith("retrofit2.")) {
      return "okhttp";
    } else if (annotation.contains(".ws.rs.")) {
      return "jax-rs";
    }
    return annotation.startsWith("io.micronaut.") ? "micronaut" : "feign";
  }
}
