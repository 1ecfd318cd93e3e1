package dev.eoslint.analyzer.dialect.spring.bean;

import dev.eoslint.analyzer.dialect.spi.ModuleContext;
import dev.eoslint.analyzer.engine.domain.Frame;
import dev.eoslint.analyzer.ir.Annotation;
import dev.eoslint.analyzer.symbols.JavaProject;
import dev.eoslint.analyzer.symbols.JavaType;
import dev.eoslint.analyzer.symbols.MethodSymbol;
import dev.eoslint.analyzer.symbols.TypeSymbol;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Beans that exist under a condition: a profile, a property, a missing other bean. */
public final class ConditionalBeans {

  private record Condition(Annotation annotation, TypeSymbol scope) {}

  private ConditionalBeans() {}

  /** Returns whether a condition of Spring decides on whether the code of {@code frame} runs. */
  public static boolean isAround(Frame frame) {
    return hasConditionAround(frame, any -> true);
  }

  /** Returns whether there is such a condition, and the application is not known to meet it. */
  static boolean isOpenAround(Frame frame, ModuleContext module) {
    BeanConditions decision = BeanConditions.ofOwnCode(module);
    // Whether another bean exists is not decided here.
    return hasConditionAround(
        frame,
        condition ->
            condition.annotation().simpleName().endsWith("Bean")
                || decision.of(condition.annotation(), condition.scope())
                    != BeanConditions.Match.YES);
  }

  private static boolean hasConditionAround(Frame frame, Predicate<Condition> counts) {
    return Stream.concat(
                frame.entered().stream().flatMap(ConditionalBeans::conditions),
                frame.isStartup() ? conditions(frame.type(), new HashSet<>()) : Stream.empty())
            .anyMatch(counts)
        || frame.entered().stream()
            .anyMatch(
                method -> method.declaration().hasAnnotation("Bean") && hasRivalHeirs(method));
  }

  public static boolean isConditional(MethodSymbol method) {
    return conditions(method).findAny().isPresent()
        || (method.declaration().hasAnnotation("Bean") && hasRivalHeirs(method));
  }

  /** Returns whether nothing but another bean of its type keeps {@code method} from running. */
  static boolean onlyBacksOff(MethodSymbol method) {
    return conditions(method)
        .map(Condition::annotation)
        .allMatch(condition ->
            condition.simpleName().equals(BackingOff.ON_MISSING_BEAN)
                && condition.members().isEmpty());
  }

  /** Several subclasses define the beans that they inherit under one name, so only one counts. */
  private static boolean hasRivalHeirs(MethodSymbol method) {
    return method.owner().lineage().stream()
        .filter(type ->
            !type.declaration()
                .methods(method.declaration().name(), method.declaration().parameters().size())
                .isEmpty())
        .anyMatch(type -> Components.heirsOf(type).size() > 1);
  }

  private static Stream<Condition> conditions(MethodSymbol method) {
    Set<TypeSymbol> seen = new HashSet<>();
    return Stream.concat(
        among(method.declaration().annotations(), method.owner(), seen),
        conditions(method.owner(), seen));
  }

  /** A class also depends on the class around it, on its only heir, and on what imports it. */
  private static Stream<Condition> conditions(TypeSymbol type, Set<TypeSymbol> seen) {
    if (!seen.add(type)) {
      return Stream.empty();
    }
    List<TypeSymbol> deciding =
        Stream.of(type.outer().stream(), Components.heirsOf(type).stream(), importersOf(type))
            .flatMap(each -> each)
            .toList();
    return Stream.concat(
        among(type.declaration().annotations(), type, seen),
        deciding.stream().flatMap(other -> conditions(other, seen)));
  }

  private static Stream<TypeSymbol> importersOf(TypeSymbol type) {
    if (Components.mayInclude(type)
        || type.declaration().methods().stream()
            .noneMatch(method -> method.hasAnnotation("Bean"))) {
      return Stream.empty();
    }
    JavaProject project = type.project();
    return project
        .filesReferringTo(type, project.sources().perhapsContaining(List.of("Import")))
        .stream()
        .flatMap(file -> project.typesIn(file).stream())
        .filter(user ->
            user.declaration().annotation("Import").stream()
                .flatMap(annotation -> BeanConditions.classNames(annotation, user, "value"))
                .anyMatch(Optional.of(type.qualifiedName())::equals));
  }

  /** An annotation of the project, such as {@code @OnlyInProduction}, can carry the condition. */
  private static Stream<Condition> among(
      List<Annotation> annotations, TypeSymbol scope, Set<TypeSymbol> seen) {
    return annotations.stream()
        .flatMap(annotation ->
            annotation.simpleName().equals("Profile")
                    || annotation.simpleName().startsWith("Conditional")
                ? Stream.of(new Condition(annotation, scope))
                : scope
                    .resolveName(annotation.name())
                    .flatMap(JavaType::symbol)
                    .filter(seen::add)
                    .stream()
                    .flatMap(
                        composed -> among(composed.declaration().annotations(), composed, seen)));
  }
}
