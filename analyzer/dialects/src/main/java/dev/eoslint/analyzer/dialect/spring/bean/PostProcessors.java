package dev.eoslint.analyzer.dialect.spring.bean;

import dev.eoslint.analyzer.dialect.inject.Execution;
import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.facts.FlowFact;
import dev.eoslint.analyzer.ir.Expression;
import dev.eoslint.analyzer.ir.Statement;
import dev.eoslint.analyzer.ir.Variable;
import dev.eoslint.analyzer.knowledge.names.LibraryName;
import dev.eoslint.analyzer.model.Grounds;
import dev.eoslint.analyzer.symbols.JavaType;
import dev.eoslint.analyzer.symbols.MethodSymbol;
import dev.eoslint.analyzer.symbols.TypeSymbol;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The {@code BeanPostProcessor}s in the sources. One that configures container factories is run.
 * One that changes another Kafka bean, or replaces a bean of a pipeline, is a gap.
 */
public record PostProcessors(SpringBeans beans) {

  private static final Set<String> TYPE =
      Set.of("org.springframework.beans.factory.config.BeanPostProcessor");
  private static final List<String> CALLBACKS =
      List.of("postProcessBeforeInitialization", "postProcessAfterInitialization");

  /** Runs those that configure container factories on the bean {@code factory}. */
  public void apply(AbstractValue factory, AbstractValue name, BeanFactory maker, Execution at) {
    Execution startup = at.atStartup();
    for (MethodSymbol callback : callbacks().filter(this::isRun).toList()) {
      at.engine()
          .invoke(
              callback,
              beanOf(callback.owner())
                  .map(bean -> maker.create(bean, at))
                  .orElseGet(() -> at.engine().singleton(callback.owner(), at.state())),
              List.of(factory, name),
              at.state(),
              startup.frame(),
              callback.declaration().nameSite());
    }
  }

  /** Adds a gap to each of {@code flows} for those that are not run and can change it. */
  public void addGaps(List<FlowFact> flows) {
    for (MethodSymbol callback : callbacks().filter(each -> !isRun(each)).toList()) {
      List<JavaType> tested = testedTypes(callback).toList();
      if (tested.stream().anyMatch(PostProcessors::isOfKafka)
          || (replaces(callback)
              && (tested.isEmpty() || tested.stream().anyMatch(it -> it.symbol().isPresent())))) {
        Grounds gap =
            Grounds.open(
                Grounds.Doubt.LOSS_AND_DUPLICATE,
                callback.declaration().nameSite(),
                "'%s' can change or replace a bean of this pipeline."
                    .formatted(callback.displayName()),
                "Configure that bean where it is defined.");
        flows.forEach(flow -> flow.note(gap));
      }
    }
  }

  /** Returns the class of one that is not run and can change a container factory. */
  public Optional<String> unrunOnFactories() {
    return callbacks()
        .filter(callback -> changesFactories(callback) && !isRun(callback))
        .map(callback -> callback.owner().outer().orElse(callback.owner()).declaration().name())
        .findFirst();
  }

  /** A bean method can make one whose class no scan finds. */
  private Stream<MethodSymbol> callbacks() {
    return Stream.concat(
            beans.typesMentioning("BeanPostProcessor").stream(),
            beans.ofType(TYPE).stream().flatMap(SpringBeans.Bean::createdTypes))
        .flatMap(TypeSymbol::withAnonymous)
        .flatMap(type -> CALLBACKS.stream().flatMap(name -> type.methods(name, 2).stream()))
        .filter(it -> it.declaration().site().library().isEmpty() || changesFactories(it))
        .distinct();
  }

  private Optional<SpringBeans.Bean> beanOf(TypeSymbol processor) {
    return SpringBeans.unique(
        beans.ofType(TYPE).stream()
            .filter(bean -> bean.createdTypes().anyMatch(processor::equals))
            .toList());
  }

  private static boolean changesFactories(MethodSymbol callback) {
    return testedTypes(callback)
        .anyMatch(type -> LibraryName.CONTAINER_FACTORY.matches(type.name()));
  }

  private boolean isRun(MethodSymbol callback) {
    boolean scanned =
        callback.owner().declaration().annotations().stream()
            .anyMatch(annotation ->
                Set.of("Component", "Configuration").contains(annotation.simpleName()));
    List<JavaType> kafka = testedTypes(callback).filter(PostProcessors::isOfKafka).toList();
    return !kafka.isEmpty()
        && kafka.stream().allMatch(type -> type.name().endsWith("ContainerFactory"))
        && !replaces(callback)
        && !ConditionalBeans.isConditional(callback)
        && beanOf(callback.owner()).map(bean -> !bean.isConditional()).orElse(scanned);
  }

  /** Returns the types that its class tests a bean for, or casts one to. */
  private static Stream<JavaType> testedTypes(MethodSymbol callback) {
    TypeSymbol owner = callback.owner();
    return Stream.of(
            owner.find(Expression.InstanceOf.class).map(Expression.InstanceOf::type),
            owner.find(Expression.Cast.class).map(Expression.Cast::type),
            callback.find(Expression.ClassLiteral.class).map(Expression.ClassLiteral::type))
        .flatMap(types -> types)
        .filter(type -> !type.simpleName().endsWith("Exception"))
        .filter(type -> !type.simpleName().equals(owner.declaration().name()))
        .map(owner::resolve);
  }

  private static boolean isOfKafka(JavaType type) {
    return type.name().startsWith("org.springframework.kafka.")
        || type.name().startsWith("org.apache.kafka.")
        || LibraryName.KAFKA_INFRASTRUCTURE_BEAN.matches(type.simpleName());
  }

  private static boolean replaces(MethodSymbol callback) {
    Variable bean = callback.declaration().parameters().get(0);
    List<Expression.Lambda> lambdas = callback.find(Expression.Lambda.class).toList();
    return callback
        .find(Statement.Return.class)
        .filter(it -> lambdas.stream().noneMatch(lambda -> lambda.site().contains(it.site())))
        .flatMap(returned -> returned.value().stream())
        .anyMatch(value ->
            !callback.part(value).names(bean)
                && !(value instanceof Expression.Literal)
                && !(value instanceof Expression.Call call && CALLBACKS.contains(call.name())));
  }
}
