package dev.eoslint.analyzer.dialect.spring.bean;

import dev.eoslint.analyzer.dialect.inject.SingletonBeans;
import dev.eoslint.analyzer.ir.Annotation;
import dev.eoslint.analyzer.knowledge.library.ApiTables;
import dev.eoslint.analyzer.symbols.JavaType;
import dev.eoslint.analyzer.symbols.MethodSymbol;
import dev.eoslint.analyzer.symbols.TypeSymbol;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The classes that a component scan picks up, and the objects on which Spring runs inherited code.
 *
 * <p>Source: {@code ConfigurationClassParser.doProcessConfigurationClass} of the Spring Framework.
 */
public final class Components {
  /** Annotations that are often left on a class, and that do not make it a component. */
  private static final Set<String> NO_STEREOTYPES = ApiTables.names("no-stereotypes");

  private static final int MOST_HEIRS = 8;

  private Components() {}

  /** Returns whether an annotation of {@code type} may be a stereotype, as any unknown one may. */
  static boolean mayInclude(TypeSymbol type) {
    return type.declaration().annotations().stream()
        .map(Annotation::simpleName)
        .anyMatch(name -> !NO_STEREOTYPES.contains(name) && !name.startsWith("Conditional"));
  }

  /**
   * Returns the classes whose objects run the methods of {@code type}, if it is a configuration or
   * an abstract class with subclasses that may be registered. Of several that inherit a bean
   * method, Spring takes the first whose conditions hold.
   */
  public static List<TypeSymbol> heirsOf(TypeSymbol type) {
    if (type.declaration().methods().stream().noneMatch(method -> method.hasAnnotation("Bean"))) {
      return componentsBelow(type);
    }
    List<TypeSymbol> below =
        type.project().subtypesOf(type).filter(TypeSymbol::isConcreteClass).toList();
    List<TypeSymbol> annotated = below.stream().filter(Components::mayInclude).toList();
    if (type.isConcreteClass() && mayInclude(type)) {
      return annotated.isEmpty()
          ? List.of()
          : Stream.concat(Stream.of(type), annotated.stream()).toList();
    }
    // A subclass without an annotation may be imported, or be listed as an auto-configuration.
    return annotated.isEmpty() ? below : annotated;
  }

  /**
   * Returns the methods that run for the bean method {@code method}: its own code, or overrides.
   */
  static List<MethodSymbol> implementationsOf(MethodSymbol method) {
    List<TypeSymbol> heirs = heirsOf(method.owner());
    return heirs.isEmpty() || method.declaration().isStatic()
        ? List.of(method)
        : heirs.stream().map(heir -> implementationIn(heir, method)).distinct().toList();
  }

  /** Several components are told apart only if they replace code of the class, and are few. */
  private static List<TypeSymbol> componentsBelow(TypeSymbol type) {
    if (type.isInterface() || !type.declaration().modifiers().contains("abstract")) {
      return List.of();
    }
    List<TypeSymbol> below =
        type.project()
            .subtypesOf(type)
            .filter(TypeSymbol::isConcreteClass)
            .limit(MOST_HEIRS + 1L)
            .toList();
    boolean differ =
        below.size() == 1
            || type.declaredMethods(method -> method.body().isPresent() && !method.isConstructor())
                .anyMatch(method ->
                    below.stream()
                        .anyMatch(heir -> !implementationIn(heir, method).equals(method)));
    return differ && below.size() <= MOST_HEIRS && below.stream().allMatch(SingletonBeans::contains)
        ? below
        : List.of();
  }

  private static MethodSymbol implementationIn(TypeSymbol heir, MethodSymbol method) {
    List<String> parameters = method.parameterTypes().map(JavaType::name).toList();
    return heir.methods(method.declaration().name(), parameters.size()).stream()
        .filter(other -> other.declaration().body().isPresent())
        .filter(other -> other.parameterTypes().map(JavaType::name).toList().equals(parameters))
        .findFirst()
        .orElse(method);
  }
}
