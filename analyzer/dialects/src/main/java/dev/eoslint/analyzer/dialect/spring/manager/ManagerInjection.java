package dev.eoslint.analyzer.dialect.spring.manager;

import dev.eoslint.analyzer.dialect.inject.AnnotationValue;
import dev.eoslint.analyzer.dialect.spring.bean.ConditionalBeans;
import dev.eoslint.analyzer.dialect.spring.bean.SpringTypes;
import dev.eoslint.analyzer.ir.Annotation;
import dev.eoslint.analyzer.ir.Method;
import dev.eoslint.analyzer.ir.Variable;
import dev.eoslint.analyzer.model.ManagerLookup.Seeker;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.symbols.MethodSymbol;
import dev.eoslint.analyzer.symbols.TypeSymbol;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** A field or parameter that Spring must fill with a transaction manager or a template on one. */
public record ManagerInjection(Site site, Seeker seeker, String name, Optional<String> qualifier) {
  public static final Set<String> TEMPLATES =
      Set.of(
          SpringTypes.TRANSACTION_TEMPLATE,
          "org.springframework.transaction.support.TransactionOperations");

  private static final Set<String> COMPONENTS =
      Set.of(
          "Component",
          "Service",
          "Repository",
          "Controller",
          "RestController",
          "Configuration",
          "SpringBootApplication");

  /** Returns those of an unconditional component, as far as their annotations are understood. */
  public static Stream<ManagerInjection> in(TypeSymbol type) {
    if (!type.isConcreteClass()
        || type.declaration().annotations().stream()
            .noneMatch(annotation -> COMPONENTS.contains(annotation.simpleName()))
        || type.declaredMethods().allMatch(ConditionalBeans::isConditional)) {
      return Stream.empty();
    }
    Stream<Variable> fields =
        type.declaredFields()
            .map(TypeSymbol.FieldSymbol::declaration)
            .filter(field -> field.annotations().stream().anyMatch(ManagerInjection::requiresBean));
    Stream<Variable> parameters =
        type.declaredMethods()
            .filter(method -> isInjected(method) && !ConditionalBeans.isConditional(method))
            .flatMap(method -> parametersOf(method.declaration(), type));
    return Stream.concat(fields, parameters).flatMap(variable -> of(variable, type).stream());
  }

  /** The method of a manager is left out, since a bean is no candidate for its own parameters. */
  private static boolean isInjected(MethodSymbol symbol) {
    Method method = symbol.declaration();
    if (method.hasAnnotation("Bean")) {
      return !method.returnType().simpleName().endsWith("TransactionManager");
    } else if (method.hasAnnotation("Qualifier")) {
      return false;
    }
    return method.annotations().stream().anyMatch(ManagerInjection::requiresBean)
        || (method.isConstructor()
            && symbol.owner().declaredMethods(Method::isConstructor).count() == 1);
  }

  /** Lombok can copy the annotations of a field to the parameter that it generates. */
  private static Stream<Variable> parametersOf(Method method, TypeSymbol type) {
    return method.parameters().stream()
        .map(parameter ->
            method.isGenerated()
                ? type.declaration().field(parameter.name()).orElse(parameter)
                : parameter);
  }

  private static boolean requiresBean(Annotation annotation) {
    return Set.of("Autowired", "Inject").contains(annotation.simpleName())
        && annotation.members().isEmpty();
  }

  private static Optional<ManagerInjection> of(Variable variable, TypeSymbol owner) {
    String type = owner.resolve(variable.type()).name();
    List<Annotation> further =
        variable.annotations().stream().filter(annotation -> !requiresBean(annotation)).toList();
    if (variable.type().arrayDepth() > 0
        || !(type.equals(SpringTypes.PLATFORM_MANAGER) || TEMPLATES.contains(type))) {
      return Optional.empty();
    }
    Seeker seeker = type.equals(SpringTypes.PLATFORM_MANAGER) ? Seeker.INJECTION : Seeker.TEMPLATE;
    if (further.isEmpty()) {
      return Optional.of(
          new ManagerInjection(variable.site(), seeker, variable.name(), Optional.empty()));
    } else if (seeker == Seeker.TEMPLATE
        || further.size() > 1
        || !further.get(0).simpleName().equals("Qualifier")) {
      return Optional.empty();
    }
    return AnnotationValue.of(further.get(0), "value", owner)
        .flatMap(AnnotationValue::text)
        .map(name ->
            new ManagerInjection(variable.site(), seeker, variable.name(), Optional.of(name)));
  }
}
