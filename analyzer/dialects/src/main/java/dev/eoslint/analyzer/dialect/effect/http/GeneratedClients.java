package dev.eoslint.analyzer.dialect.effect.http;

import dev.eoslint.analyzer.dialect.effect.call.Draft;
import dev.eoslint.analyzer.dialect.effect.call.EffectReporter;
import dev.eoslint.analyzer.dialect.effect.call.OperationName;
import dev.eoslint.analyzer.dialect.effect.call.RequestKeys;
import dev.eoslint.analyzer.dialect.effect.idempotency.IdempotencyNames;
import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.spi.Invocation;
import dev.eoslint.analyzer.engine.spi.ThirdPartySemantics;
import dev.eoslint.analyzer.engine.typestate.PathFact;
import dev.eoslint.analyzer.ir.Method;
import dev.eoslint.analyzer.knowledge.names.Guess;
import dev.eoslint.analyzer.knowledge.names.LibraryName;
import dev.eoslint.analyzer.source.Deferred;
import dev.eoslint.analyzer.symbols.JavaProject;
import dev.eoslint.analyzer.symbols.JavaType;
import dev.eoslint.analyzer.symbols.MethodSymbol;
import java.util.List;
import java.util.Optional;

/**
 * Clients that are generated from an OpenAPI specification or a WSDL. An effect is reported at the
 * application's call, since nobody edits generated code.
 */
public final class GeneratedClients implements ThirdPartySemantics {

  /** A search on this path for a kind of thing, which may keep the code from creating it twice. */
  private record Asked(String client, String thing) implements PathFact {}

  private final InterfaceClients clients;
  private final GeneratedOperations generated = new GeneratedOperations();
  private final Specifications specifications;
  private final Deferred<Boolean> usesSoap;

  public GeneratedClients(JavaProject project, InterfaceClients clients) {
    this.clients = clients;
    this.specifications = new Specifications(project);
    this.usesSoap = new Deferred<>(() -> project.mentions(".xml.ws.", "org.apache.cxf."));
  }

  @Override
  public boolean replaces(MethodSymbol method) {
    return generated.of(method).isPresent() || isOperationOfStub(method);
  }

  /** A stub's operations implement the port, and only marshal their arguments for one call. */
  private static boolean isOperationOfStub(MethodSymbol method) {
    return method.declaration().modifiers().containsAll(List.of(Method.THROWS, "public"))
        && !method.declaration().isConstructor()
        && method.owner().superTypes().stream()
            .anyMatch(it -> LibraryName.AXIS_STUB.matches(it.name()));
  }

  @Override
  public Optional<AbstractValue> call(Invocation invocation) {
    if (invocation.type().isEmpty() || invocation.receiver().isEmpty()) {
      return Optional.empty();
    }
    JavaType type = invocation.type().get();
    if (type.symbol().stream()
        .flatMap(own -> own.methods(invocation.method(), invocation.arguments().size()).stream())
        .anyMatch(GeneratedClients::isOperationOfStub)) {
      clients.reportOperation(
          EffectReporter.callOf(invocation), OperationName.of(invocation.method()), invocation);
      return Optional.of(invocation.derivedResult());
    }
    Optional<AbstractValue> sent =
        type
            .symbol()
            .or(() ->
                Guess.GENERATED_API_TYPE.matches(type.simpleName())
                    ? type.generated()
                    : Optional.empty())
            .stream()
            .flatMap(client ->
                client.methods(invocation.method(), invocation.arguments().size()).stream())
            .flatMap(method ->
                generated
                    .of(method)
                    .map(operation ->
                        clients.send(request(operation, invocation), method, invocation))
                    .stream())
            .findFirst();
    if (sent.isPresent() || type.symbol().isPresent()) {
      return sent;
    }
    Optional<ApiOperation> specified =
        Guess.GENERATED_API_TYPE.matches(type.simpleName())
            ? specifications.operation(invocation.method())
            : Optional.empty();
    if (specified.isPresent()) {
      return Optional.of(send(specified.get(), invocation));
    }
    Optional<OperationName> adding = operationOf(type, invocation).filter(OperationName::adds);
    adding.ifPresent(
        name -> clients.reportOperation(EffectReporter.callOf(invocation), name, invocation));
    return adding.map(name -> invocation.derivedResult());
  }

  /** Returns the name to judge a call by, if its receiver seems to be a generated client. */
  private Optional<OperationName> operationOf(JavaType type, Invocation call) {
    if (Guess.GENERATED_API_TYPE.matches(type.simpleName())) {
      OperationName operation = OperationName.of(call.method());
      Asked asked = new Asked(type.name(), call.method().replaceAll("^[a-z]+|s?(By[A-Z].*)?$", ""));
      if (operation.asks()) {
        call.state().addFact(asked);
      }
      // Without the specification, any argument could be the header for a key that the code names.
      return Optional.of(operation)
          .filter(name -> !call.state().allStatuses(Asked.class).contains(asked))
          .filter(name ->
              !call.arguments().isEmpty() && !Guess.CLIENT_SETUP_METHOD.matches(call.method()))
          .filter(name -> !clients.catalogue().knows(type.name()))
          .filter(name ->
              RequestKeys.keyedAmong(call.arguments(), call).findAny().isPresent()
                  || !IdempotencyNames.isKeyNamedIn(call.frame().entered()));
    } else if (!Guess.SOAP_PORT_TYPE.matches(type.simpleName()) || !usesSoap.get()) {
      return Optional.empty();
    }
    return Optional.of(OperationName.of(call.method()));
  }

  private AbstractValue send(ApiOperation operation, Invocation invocation) {
    clients.report(request(operation, invocation), invocation);
    return invocation.derivedResult();
  }

  private static Draft request(ApiOperation operation, Invocation invocation) {
    Draft draft = operation.request(invocation);
    draft.call(EffectReporter.callOf(invocation));
    return draft;
  }
}
