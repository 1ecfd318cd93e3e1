package dev.eoslint.analyzer.dialect.effect.http;

import dev.eoslint.analyzer.dialect.effect.call.CallObjects;
import dev.eoslint.analyzer.dialect.effect.call.Declarations;
import dev.eoslint.analyzer.dialect.effect.catalogue.Catalogue;
import dev.eoslint.analyzer.dialect.effect.idempotency.IdempotencyKey;
import dev.eoslint.analyzer.dialect.effect.idempotency.IdempotencyNames;
import dev.eoslint.analyzer.dialect.effect.idempotency.KafkaTransactions;
import dev.eoslint.analyzer.dialect.effect.idempotency.WriteDescription;
import dev.eoslint.analyzer.dialect.effect.idempotency.WriteOperation;
import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.domain.Frame;
import dev.eoslint.analyzer.engine.query.Syntax;
import dev.eoslint.analyzer.engine.spi.Engine;
import dev.eoslint.analyzer.engine.spi.Engine.Timing;
import dev.eoslint.analyzer.engine.spi.Invocation;
import dev.eoslint.analyzer.engine.spi.LibrarySemantics;
import dev.eoslint.analyzer.engine.state.HeapObject.Closure;
import dev.eoslint.analyzer.engine.state.HeapObject.Instance;
import dev.eoslint.analyzer.engine.state.State;
import dev.eoslint.analyzer.ir.Expression;
import dev.eoslint.analyzer.knowledge.names.LibraryName;
import dev.eoslint.analyzer.symbols.JavaProject;
import dev.eoslint.analyzer.symbols.MethodSymbol;
import dev.eoslint.analyzer.symbols.TypeSymbol;
import dev.eoslint.analyzer.symbols.TypedExpression;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The idempotency keys that interceptors add to the requests of a family of clients, found by
 * running each interceptor on an unknown request. A request gets those that its client may have.
 */
public final class RequestInterceptors implements LibrarySemantics {

  private final JavaProject project;
  private final Catalogue catalogue;
  private final Map<String, Map<Interceptor, Set<IdempotencyKey>>> keysByFamily = new HashMap<>();

  /** Collects the keys while interceptors run. */
  private Optional<Set<IdempotencyKey>> recording = Optional.empty();

  public RequestInterceptors(JavaProject project, Catalogue catalogue) {
    this.project = project;
    this.catalogue = catalogue;
  }

  /** Returns {@code write} with the keys that interceptors of {@code family} add. */
  WriteDescription considered(WriteDescription write, Optional<String> family, Invocation request) {
    boolean needsKey =
        write.operation() == WriteOperation.ADD
            || (write.operation() == WriteOperation.UNKNOWN && KafkaTransactions.surround(request));
    if (family.isEmpty() || recording.isPresent() || !needsKey) {
      return write;
    }
    return write.carrying(
        keysByFamily.computeIfAbsent(family.get(), name -> keys(name, request)).entrySet().stream()
            .filter(entry -> mayIntercept(entry.getKey(), request))
            .flatMap(entry -> entry.getValue().stream())
            .distinct()
            .toList());
  }

  private static boolean mayIntercept(Interceptor interceptor, Invocation request) {
    return Syntax.receiverAt(request.site(), request.frame())
        .map(client -> new ClientWiring(interceptor).mayHold(Syntax.typed(client, request.frame())))
        .orElse(true);
  }

  /**
   * The client subscribes to what a reactive filter returns, which runs the functions of its chain.
   */
  @Override
  public void observe(Invocation call) {
    if (recording.isPresent() && call.isOn("reactor.core.publisher.Mono")) {
      call.arguments().stream()
          .filter(new CallObjects(call)::isClosure)
          .forEach(function -> call.run(function, List.of(), Timing.MAYBE));
    }
  }

  @Override
  public Optional<AbstractValue> call(Invocation invocation) {
    if (recording.isPresent()
        && invocation.receiver().isPresent()
        && invocation.arguments().size() == 2
        && LibraryName.HEADER_SETTER.matches(invocation.method())) {
      AbstractValue key = new CallObjects(invocation).headerValue(invocation.arguments().get(1));
      invocation
          .argumentOrOpaque(0)
          .text()
          .filter(name ->
              IdempotencyNames.isExplicitKeyHeader(name)
                  || Declarations.at(invocation).isKeyAnywhere(name))
          .map(name ->
              IdempotencyKey.of("the interceptor's header '%s'".formatted(name), key, invocation)
                  .inHeader(name))
          .ifPresent(recording.get()::add);
    }
    return Optional.empty();
  }

  /** Returns the interceptors that add keys, each with its keys. */
  private Map<Interceptor, Set<IdempotencyKey>> keys(String family, Invocation request) {
    Map<Interceptor, Set<IdempotencyKey>> found = new LinkedHashMap<>();
    for (Interceptor interceptor : new InterceptorCode(family, project, catalogue).all().toList()) {
      Set<IdempotencyKey> keys = new LinkedHashSet<>();
      recording = Optional.of(keys);
      try {
        request.engine().attempt(engine -> run(interceptor, engine));
      } finally {
        recording = Optional.empty();
      }
      if (!keys.isEmpty()) {
        found.put(interceptor, keys);
      }
    }
    return found;
  }

  private static void run(Interceptor interceptor, Engine engine) {
    TypeSymbol type = interceptor.type();
    interceptor
        .function()
        .ifPresentOrElse(
            function -> run(function, type, engine),
            () ->
                run(type.declaredMethods(method -> method.modifiers().contains("public")), engine));
  }

  private static void run(Stream<MethodSymbol> methods, Engine engine) {
    for (MethodSymbol method :
        methods
            .filter(it -> !it.declaration().isConstructor() && !it.declaration().isGenerated())
            .toList()) {
      State state = new State();
      Frame frame = frameIn(method.owner(), state);
      engine.invoke(method, frame.self(), List.of(), state, frame, method.declaration().nameSite());
    }
  }

  private static void run(Expression function, TypeSymbol owner, Engine engine) {
    if (function instanceof Expression.MethodReference) {
      run(new TypedExpression(function, owner).calleesOn(owner).stream(), engine);
      return;
    }
    State state = new State();
    Frame frame = frameIn(owner, state);
    AbstractValue lambda = state.reference(new Closure(function, Map.of(), frame.self(), owner));
    engine.run(lambda, List.of(), state, frame, Timing.IN_PLACE);
  }

  /** Keeps the engine from pruning the calls of an interceptor, which lead to no Kafka client. */
  private record Intercepting() implements Frame.WatchedScope {}

  private static Frame frameIn(TypeSymbol type, State state) {
    AbstractValue self = state.reference(new Instance(type, Map.of(), Optional.empty()));
    return Frame.root(type, Optional.empty(), self).inScope(new Intercepting());
  }
}
