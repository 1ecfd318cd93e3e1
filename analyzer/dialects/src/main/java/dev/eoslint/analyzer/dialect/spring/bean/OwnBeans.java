package dev.eoslint.analyzer.dialect.spring.bean;

import dev.eoslint.analyzer.dialect.inject.AnnotationValue;
import dev.eoslint.analyzer.dialect.inject.SingletonBeans;
import dev.eoslint.analyzer.knowledge.names.Guess;
import dev.eoslint.analyzer.knowledge.names.LibraryName;
import dev.eoslint.analyzer.symbols.JavaType;
import dev.eoslint.analyzer.symbols.TypeSymbol;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Chooses among the beans of a type of the project. Where it does not choose, a call runs every
 * implementation.
 *
 * <p>Source: {@code DefaultListableBeanFactory.findAutowireCandidates}, which leaves out the bean
 * that is being filled, so that a decorator gets the bean that it decorates.
 */
record OwnBeans(SpringBeans beans, InjectionPoint point, TypeSymbol type) {

  /** Returns the bean method whose object is injected, if several make a bean of this type. */
  Optional<SpringBeans.Bean> method() {
    List<SpringBeans.Bean> all = made();
    if (all.isEmpty() || (all.size() == 1 && primaries().isEmpty())) {
      return Optional.empty();
    }
    Optional<String> name = name();
    if (name.isPresent()) {
      return SpringBeans.unique(all.stream().filter(bean -> bean.answersTo(name.get())).toList());
    } else if (hasOwnQualifier()) {
      return SpringBeans.unique(
          all.stream()
              .filter(bean ->
                  ownQualifiers()
                      .allMatch(own -> bean.method().declaration().hasAnnotation(own.simpleName())))
              .toList());
    } else if (point.qualifier().isPresent() || !primaries().isEmpty()) {
      return Optional.empty();
    }
    return point
        .choose(beans, BeanType.of(point.variable().type(), point.owner()))
        .filter(bean -> !bean.isConditional() && !isFilled(bean));
  }

  /** Returns the annotated class whose object is injected, if something selects one. */
  Optional<TypeSymbol> component() {
    Optional<String> name = name();
    if (name.isPresent()) {
      return only(components().filter(each -> answersTo(each, name.get())).toList());
    } else if (point.qualifier().isPresent() || hasOwnQualifier()) {
      return Optional.empty();
    }
    return only(primaries())
        .filter(each -> !isConditional(each))
        .or(this::beforeFallbacks)
        .or(this::decorated)
        .or(this::namesake);
  }

  /** Where no candidate is primary, Spring takes the one that is called as the injection point. */
  private Optional<TypeSymbol> namesake() {
    List<TypeSymbol> all = components().toList();
    return all.size() > 1
            && primaries().isEmpty()
            && made().isEmpty()
            && SingletonBeans.contains(point.owner())
        ? only(all.stream()
                .filter(each -> SpringBeans.nameOf(each).equals(point.variable().name()))
                .toList())
            .filter(each ->
                !isConditional(each)
                    && !each.equals(point.owner())
                    && SingletonBeans.contains(each))
        : Optional.empty();
  }

  /** Spring registers scanned classes before bean methods, so these find the class and back off. */
  private Optional<TypeSymbol> beforeFallbacks() {
    return !made().isEmpty() && made().stream().allMatch(bean -> BackingOff.yieldsTo(type, bean))
        ? only(components().filter(Components::mayInclude).toList())
            .filter(each ->
                !isConditional(each)
                    && !each.equals(point.owner())
                    && SingletonBeans.contains(each)
                    && beans.activation().mayBeBean(each))
        : Optional.empty();
  }

  private Optional<TypeSymbol> decorated() {
    TypeSymbol owner = point.owner();
    return owner.lineage().contains(type)
            && !owner.equals(type)
            && made().isEmpty()
            && !owner.declaration().annotations().isEmpty()
        ? only(components().filter(each -> !each.lineage().contains(owner)).toList())
        : Optional.empty();
  }

  /** A {@code @Resource} without a name first asks for the bean that is called as its field. */
  private Optional<String> name() {
    return point.qualifier().isPresent()
        ? point.qualifier().flatMap(AnnotationValue::text)
        : Optional.of(point.variable().name())
            .filter(any -> point.variable().hasAnnotation("Resource"));
  }

  private boolean hasOwnQualifier() {
    return ownQualifiers().findAny().isPresent();
  }

  private Stream<JavaType> ownQualifiers() {
    return point.variable().annotations().stream()
        .flatMap(annotation -> point.owner().resolveName(annotation.name()).stream())
        .filter(annotation -> annotation.symbol().isPresent());
  }

  private List<SpringBeans.Bean> made() {
    return beans.ofType(Set.of(type.qualifiedName()));
  }

  private boolean isFilled(SpringBeans.Bean bean) {
    return bean.method().declaration().parameters().contains(point.variable())
        || point.owner().lineage().contains(type);
  }

  private List<TypeSymbol> primaries() {
    return Stream.concat(Stream.of(type), type.project().subtypesMentioning(type, "Primary"))
        .distinct()
        .filter(each -> each.declaration().annotation("Primary").isPresent())
        .filter(each -> !each.lineage().contains(point.owner()))
        .toList();
  }

  private Stream<TypeSymbol> components() {
    return Stream.concat(Stream.of(type), type.project().subtypesOf(type))
        .distinct()
        .filter(each -> !each.isInterface())
        .filter(each -> !each.declaration().name().isEmpty())
        .filter(each -> !each.declaration().annotations().isEmpty());
  }

  private boolean isConditional(TypeSymbol component) {
    return component.declaration().annotations().stream()
        .filter(annotation -> LibraryName.BEAN_CONDITION.matches(annotation.simpleName()))
        .anyMatch(condition ->
            Guess.STUB_TYPE.matches(component.declaration().name())
                || !beans.activation().isMet(condition, component));
  }

  private static boolean answersTo(TypeSymbol component, String name) {
    return SpringBeans.nameOf(component).equals(name)
        || SpringBeans.qualifier(component.declaration().annotations(), component)
            .flatMap(AnnotationValue::text)
            .filter(name::equals)
            .isPresent();
  }

  private static Optional<TypeSymbol> only(List<TypeSymbol> types) {
    return types.size() == 1 ? Optional.of(types.get(0)) : Optional.empty();
  }
}
