package dev.eoslint.analyzer.dialect.kafka;

import dev.eoslint.analyzer.dialect.inject.AnnotationValue;
import dev.eoslint.analyzer.dialect.inject.Execution;
import dev.eoslint.analyzer.dialect.inject.SingletonBeans;
import dev.eoslint.analyzer.dialect.kafka.producer.BeanMethods;
import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.spi.Engine;
import dev.eoslint.analyzer.ir.Annotation;
import dev.eoslint.analyzer.ir.Method;
import dev.eoslint.analyzer.ir.TypeName;
import dev.eoslint.analyzer.ir.Variable;
import dev.eoslint.analyzer.knowledge.library.ApiTables;
import dev.eoslint.analyzer.knowledge.names.LibraryName;
import dev.eoslint.analyzer.symbols.MethodSymbol;
import dev.eoslint.analyzer.symbols.TypeSymbol;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Finds and runs the method that makes the bean for a field or parameter, in any container. */
public final class InjectedBeans {
  private static final Set<String> INJECTING = Set.of("Autowired", "Inject", "Resource");
  private static final Set<String> NAMING =
      Set.of("Qualifier", "Named", "Identifier", "Resource", "Bean");

  /** The annotations of a bean method that do not tell it from another one. */
  private static final Set<String> UNQUALIFIED = ApiTables.names("no-qualifiers");

  private InjectedBeans() {}

  static boolean isInjected(Variable variable, TypeSymbol owner) {
    return has(variable.annotations(), INJECTING)
        || owner.declaration().methods().stream()
            .filter(method -> method.parameters().contains(variable))
            .anyMatch(method ->
                has(method.annotations(), INJECTING)
                    || (method.isConstructor() && SingletonBeans.contains(owner))
                    || BeanMethods.isOutsideSpring(new MethodSymbol(owner, method)));
  }

  /** Returns whether a qualifier on {@code variable} or on {@code maker} would keep them apart. */
  static boolean differInQualifier(Variable variable, MethodSymbol maker) {
    return qualifiers(variable.annotations()).isEmpty()
        != qualifiers(maker.declaration().annotations()).isEmpty();
  }

  private static List<Annotation> qualifiers(List<Annotation> annotations) {
    return annotations.stream()
        .filter(each ->
            !LibraryName.NON_QUALIFYING_ANNOTATION.matches(each.simpleName())
                && !UNQUALIFIED.contains(each.simpleName()))
        .toList();
  }

  /**
   * Returns the bean that a variable gets, if that is certain. An annotation that is not known may
   * be a qualifier. Unless a method has it too, it asks for a bean of a library.
   */
  public static Optional<MethodSymbol> choose(
      Variable variable, TypeName wanted, TypeSymbol owner, List<MethodSymbol> all) {
    List<Annotation> own =
        qualifiers(variable.annotations()).stream()
            .filter(each -> !NAMING.contains(each.simpleName()))
            .toList();
    List<MethodSymbol> fitting =
        all.stream()
            .filter(maker -> fits(maker.declaration().returnType(), wanted))
            .filter(maker ->
                own.stream()
                    .allMatch(each ->
                        each.members().isEmpty()
                            && maker.declaration().hasAnnotation(each.simpleName())))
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
        .allMatch(index -> {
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
        .flatMap(annotation -> AnnotationValue.in(annotation, scope, "value", "name"))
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

  static AbstractValue make(MethodSymbol maker, Execution at) {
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
