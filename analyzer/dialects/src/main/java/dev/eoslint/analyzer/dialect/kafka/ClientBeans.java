package dev.eoslint.analyzer.dialect.kafka;

import dev.eoslint.analyzer.dialect.inject.Execution;
import dev.eoslint.analyzer.dialect.inject.Providers;
import dev.eoslint.analyzer.dialect.kafka.api.KafkaTypes;
import dev.eoslint.analyzer.dialect.kafka.producer.BeanMethods;
import dev.eoslint.analyzer.dialect.kafka.typestate.ProducerTypestate;
import dev.eoslint.analyzer.dialect.spi.ModuleContext;
import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.domain.Frame;
import dev.eoslint.analyzer.engine.spi.Engine;
import dev.eoslint.analyzer.engine.spi.FrameworkModel;
import dev.eoslint.analyzer.engine.state.HeapObject.LibraryObject;
import dev.eoslint.analyzer.engine.state.State;
import dev.eoslint.analyzer.engine.typestate.Typestate;
import dev.eoslint.analyzer.facts.ClientFact;
import dev.eoslint.analyzer.ir.Expression;
import dev.eoslint.analyzer.ir.Statement;
import dev.eoslint.analyzer.ir.TypeName;
import dev.eoslint.analyzer.ir.Variable;
import dev.eoslint.analyzer.symbols.JavaProject;
import dev.eoslint.analyzer.symbols.JavaType;
import dev.eoslint.analyzer.symbols.MethodSymbol;
import dev.eoslint.analyzer.symbols.TypeSymbol;
import dev.eoslint.analyzer.symbols.TypedExpression;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Gives an injected producer or consumer the settings of the bean that it is.
 *
 * <p>Of its protocol state, it only keeps whether the bean method has initialized it, since any
 * other bean may have used it before.
 */
final class ClientBeans implements FrameworkModel {

  private final ModuleContext module;
  private final Map<Set<String>, List<MethodSymbol>> makers = new HashMap<>();
  private final Map<MethodSymbol, Optional<Made>> made = new HashMap<>();

  /**
   * The client of a bean method, and the state in which other beans find it if it is a producer.
   */
  private record Made(ClientFact client, Typestate status) {}

  ClientBeans(ModuleContext module) {
    this.module = module;
  }

  @Override
  public Optional<AbstractValue> inject(
      Variable variable, TypeSymbol owner, State state, Frame frame, Engine engine) {
    return Providers.inject(
        variable.type(),
        owner,
        state,
        wanted -> client(variable, wanted, owner, new Execution(state, frame, engine)));
  }

  private Optional<AbstractValue> client(
      Variable variable, TypeName wanted, TypeSymbol owner, Execution at) {
    State state = at.state();
    String simpleName = wanted.simpleName();
    if (!(simpleName.endsWith("Producer") || simpleName.endsWith("Consumer"))
        || !(InjectedBeans.isInjected(variable, owner) || isOfBeanMethod(variable, owner))) {
      return Optional.empty();
    }
    JavaType type = owner.resolve(wanted);
    boolean producer = KafkaTypes.PRODUCER_TYPES.contains(type.name());
    Set<String> types =
        producer
            ? KafkaTypes.PRODUCER_TYPES
            : Set.of(KafkaTypes.CONSUMER, KafkaTypes.KAFKA_CONSUMER);
    if (!types.contains(type.name())) {
      return Optional.empty();
    }
    Optional<MethodSymbol> chosen =
        InjectedBeans.choose(
            variable, wanted, owner, makers.computeIfAbsent(types, this::findMakers));
    boolean provided = !wanted.equals(variable.type());
    return chosen
        // The provider of a bean without a scope hands out another producer each time.
        .filter(maker -> !producer || !provided || BeanMethods.isSingleton(maker))
        .flatMap(maker ->
            clientOf(maker, new Execution(state.fork(), at.frame(), at.engine()).atStartup()))
        .<AbstractValue>map(client -> {
          int id = state.allocate(new LibraryObject(type, Optional.empty(), Map.of()));
          if (producer) {
            state.setStatus(id, client.status());
          }
          module.facts().attach(id, client.client());
          return new AbstractValue.Reference(id);
        })
        .or(() ->
            provided
                    && chosen
                        .map(BeanMethods::isSingleton)
                        .orElseGet(() -> isUsedInPlace(variable, owner))
                ? Optional.of(at.engine().materialise(AbstractValue.opaque(), type, state))
                : Optional.empty());
  }

  private static boolean isOfBeanMethod(Variable parameter, TypeSymbol owner) {
    return owner.declaration().methods().stream()
        .anyMatch(
            method -> method.hasAnnotation("Bean") && method.parameters().contains(parameter));
  }

  /**
   * Returns whether code drops the client after a call, as in {@code
   * producers.getObject().beginTransaction()}. It then relies on getting it again, whatever the
   * scope of a bean out of view.
   */
  private static boolean isUsedInPlace(Variable provider, TypeSymbol owner) {
    return owner
        .find(Expression.Call.class)
        .flatMap(use ->
            new TypedExpression(use, owner).receiver().flatMap(TypedExpression::receiver).stream())
        .flatMap(holder -> holder.variable().stream())
        .anyMatch(holder -> holder.type().equals(owner.resolve(provider.type())));
  }

  private List<MethodSymbol> findMakers(Set<String> types) {
    return BeanMethods.making(type -> types.contains(type.name()), module.project());
  }

  /** Runs a bean method once for the unit. While it runs, it has no client, which ends a cycle. */
  private Optional<Made> clientOf(MethodSymbol maker, Execution at) {
    if (!made.containsKey(maker)) {
      made.put(maker, Optional.empty());
      made.put(
          maker,
          InjectedBeans.make(maker, at)
              .onlyObject()
              .flatMap(id ->
                  module
                      .facts()
                      .client(id)
                      .map(client ->
                          new Made(client, lasting(client, at.state().statuses(id), maker)))));
    }
    return made.getOrDefault(maker, Optional.empty());
  }

  /** Returns what still holds of a producer's states after other beans have used it. */
  private Typestate lasting(ClientFact client, Set<Typestate> statuses, MethodSymbol maker) {
    return statuses.size() == 1 && !mayReachLibrary(maker)
        ? switch (statuses.iterator().next()) {
          case ProducerTypestate.Ready ready -> ready.afterOtherMethods();
          case ProducerTypestate.Created created
              when !client.identities().isEmpty()
                  && !hasInitMethod(maker)
                  && !isPassedToLibrary() ->
              created.afterOtherMethods();
          default -> new ProducerTypestate.Unseen();
        }
        : new ProducerTypestate.Unseen();
  }

  private static boolean hasInitMethod(MethodSymbol maker) {
    return maker.declaration().annotations().stream()
        .anyMatch(it -> it.member("initMethod").isPresent());
  }

  /** Returns whether any producer is an argument of a library's code, which may initialize it. */
  private boolean isPassedToLibrary() {
    JavaProject project = module.project();
    return project.matteringContaining(List.of("Producer")).stream()
        .flatMap(file -> project.typesIn(file).stream())
        .flatMap(TypeSymbol::declaredMethods)
        .flatMap(ClientBeans::argumentsOfLibraries)
        .anyMatch(argument -> KafkaTypes.isProducer(argument.likelyType()));
  }

  private static Stream<TypedExpression> argumentsOfLibraries(MethodSymbol method) {
    Stream<TypedExpression> ofSuper =
        method
            .find(Statement.ConstructorCall.class)
            .filter(call -> call.toSuper() && method.owner().superClass().isEmpty())
            .flatMap(call -> call.arguments().stream())
            .map(method::part);
    return Stream.concat(
        ofSuper,
        method
            .partsOf(Expression.class)
            .filter(code -> !code.expression().arguments().isEmpty())
            .filter(call -> !call.expression().isCallOf("requireNonNull"))
            .filter(call -> call.callees().found().isEmpty())
            .flatMap(TypedExpression::arguments));
  }

  /** Returns whether a library's bean may get the producer, and begin transactions out of view. */
  private boolean mayReachLibrary(MethodSymbol maker) {
    return BeanMethods.making(type -> type.symbol().isEmpty(), module.project()).stream()
        .anyMatch(other ->
            other.mayCall(maker)
                || other
                    .parameterTypes()
                    .anyMatch(type -> KafkaTypes.PRODUCER_TYPES.contains(type.name())));
  }
}
