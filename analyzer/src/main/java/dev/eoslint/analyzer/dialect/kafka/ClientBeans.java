package dev.eoslint.analyzer.dialect.kafka;

import dev.eoslint.analyzer.dialect.inject.AnnotationValue;
import dev.eoslint.analyzer.dialect.inject.Execution;
import dev.eoslint.analyzer.dialect.inject.SingletonBeans;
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
import dev.eoslint.analyzer.facts.ClientFact;
import dev.eoslint.analyzer.ir.Annotation;
import dev.eoslint.analyzer.ir.Method;
import dev.eoslint.analyzer.ir.TypeName;
import dev.eoslint.analyzer.ir.Variable;
import dev.eoslint.analyzer.knowledge.names.LibraryName;
import dev.eoslint.analyzer.symbols.JavaType;
import dev.eoslint.analyzer.symbols.MethodSymbol;
import dev.eoslint.analyzer.symbols.TypeSymbol;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Gives an injected producer or consumer the settings of the bean that it is.
 *
 * <p>Its protocol state stays that of a client from outside, since any other bean may have used it
 * before.
 */
final class ClientBeans implements FrameworkModel {

  private static final Set<String> INJECTING = Set.of("Autowired", "Inject", "Resource");
  private static final Set<String> NAMING =
      Set.of("Qualifier", "Named", "Identifier", "Resource", "Bean");

  private final ModuleContext module;
  private final Map<Set<String>, List<MethodSymbol>> makers = new HashMap<>();
  private final Map<MethodSymbol, Optional<ClientFact>> made = new HashMap<>();

  ClientBeans(ModuleContext module) {
    this.module = module;
  }

  @Override
  public Optional<AbstractValue> inject(
      Variable variable, TypeSymbol owner, State state, Frame frame, Engine engine) {
    String simpleName = variable.type().simpleName();
    if (!(simpleName.endsWith("Producer") || simpleName.endsWith("Consumer"))
        || !isInjected(variable, owner)) {
      return Optional.empty();
    }
    JavaType type = owner.resolve(variable.type());
    boolean producer = KafkaTypes.PRODUCER_TYPES.contains(type.name());
    Set<String> types =
        producer
            ? KafkaTypes.PRODUCER_TYPES
            : Set.of(KafkaTypes.CONSUMER, KafkaTypes.KAFKA_CONSUMER);
    return Optional.of(types)
        .filter(any -> types.contains(type.name()))
        .flatMap(any -> choose(variable, owner, makers.computeIfAbsent(types, this::findMakers)))
        .flatMap(maker -> clientOf(maker, new Execution(state.fork(), frame, engine).atStartup()))
        .map(
            client -> {
              int id = state.allocate(new LibraryObject(type, Optional.empty(), Map.of()));
              if (producer) {
                state.setStatus(id, new ProducerTypestate.Unseen());
              }
              module.facts().attach(id, client);
              return new AbstractValue.Reference(id);
            });
  }

  private static boolean isInjected(Variable variable, TypeSymbol owner) {
    return has(variable.annotations(), INJECTING)
        || owner.declaration().methods().stream()
            .filter(method -> method.parameters().contains(variable))
            .anyMatch(
                method ->
                    has(method.annotations(), INJECTING)
                        || (method.isConstructor() && SingletonBeans.contains(owner)));
  }

  private List<MethodSymbol> findMakers(Set<String> types) {
    return BeanMethods.making(types, module.project());
  }

  /** An annotation that is not known may be a qualifier, which asks for a bean of a library. */
  private static Optional<MethodSymbol> choose(
      Variable variable, TypeSymbol owner, List<MethodSymbol> all) {
    if (!variable.annotations().stream()
        .map(Annotation::simpleName)
        .allMatch(
            name -> LibraryName.NON_QUALIFYING_ANNOTATION.matches(name) || NAMING.contains(name))) {
      return Optional.empty();
    }
    List<MethodSymbol> fitting =
        all.stream()
            .filter(maker -> fits(maker.declaration().returnType(), variable.type()))
            .toList();
    if (variable.annotations().stream()
        .anyMatch(each -> NAMING.contains(each.simpleName()) && !each.members().isEmpty())) {
      return names(variable.annotations(), owner)
          .findFirst()
          .flatMap(name -> only(fitting, maker -> isCalled(maker, name)));
    }
    return only(fitting, any -> true)
        .or(() -> only(fitting, maker -> has(maker.declaration().annotations(), Set.of("Primary"))))
        .or(() -> only(fitting, maker -> isCalled(maker, variable.name())));
  }

  /** A name of one letter is taken to be a type variable. */
  private static boolean fits(TypeName offered, TypeName wanted) {
    return IntStream.range(0, Math.min(offered.arguments().size(), wanted.arguments().size()))
        .allMatch(
            index -> {
              TypeName one = offered.arguments().get(index);
              TypeName other = wanted.arguments().get(index);
              return one.simpleName().equals(other.simpleName())
                  || Stream.of(one, other)
                      .anyMatch(each -> each.wildcard() || each.name().length() == 1);
            });
  }

  private static boolean isCalled(MethodSymbol maker, String name) {
    List<String> given = names(maker.declaration().annotations(), maker.owner()).toList();
    return given.isEmpty() ? maker.declaration().name().equals(name) : given.contains(name);
  }

  private static Stream<String> names(List<Annotation> annotations, TypeSymbol scope) {
    return annotations.stream()
        .filter(annotation -> NAMING.contains(annotation.simpleName()))
        .flatMap(
            annotation ->
                Stream.of("value", "name")
                    .flatMap(member -> AnnotationValue.of(annotation, member, scope).stream()))
        .flatMap(value -> value.elements().stream())
        .flatMap(value -> value.text().stream());
  }

  private static Optional<MethodSymbol> only(
      List<MethodSymbol> makers, Predicate<MethodSymbol> test) {
    List<MethodSymbol> found = makers.stream().filter(test).toList();
    return found.size() == 1 ? Optional.of(found.get(0)) : Optional.empty();
  }

  private static boolean has(List<Annotation> annotations, Set<String> simpleNames) {
    return annotations.stream()
        .anyMatch(annotation -> simpleNames.contains(annotation.simpleName()));
  }

  /** Runs a bean method once for the unit. While it runs, it has no client, which ends a cycle. */
  private Optional<ClientFact> clientOf(MethodSymbol maker, Execution at) {
    if (!made.containsKey(maker)) {
      made.put(maker, Optional.empty());
      made.put(maker, run(maker, at).onlyObject().flatMap(module.facts()::client));
    }
    return made.getOrDefault(maker, Optional.empty());
  }

  private static AbstractValue run(MethodSymbol maker, Execution at) {
    Engine engine = at.engine();
    Method method = maker.declaration();
    AbstractValue self =
        method.isStatic() ? new AbstractValue.Null() : engine.singleton(maker.owner(), at.state());
    return engine.invoke(
        maker,
        self,
        engine.parameters(maker, at.state(), at.frame()),
        at.state(),
        at.frame(),
        method.nameSite());
  }
}
