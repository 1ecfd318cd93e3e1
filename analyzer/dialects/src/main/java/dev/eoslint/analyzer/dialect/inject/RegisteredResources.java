package dev.eoslint.analyzer.dialect.inject;

import dev.eoslint.analyzer.engine.query.CalledNames;
import dev.eoslint.analyzer.ir.Expression;
import dev.eoslint.analyzer.symbols.JavaProject;
import dev.eoslint.analyzer.symbols.MethodSymbol;
import dev.eoslint.analyzer.symbols.TypeSymbol;
import java.util.Collections;
import java.util.Set;

/**
 * Jakarta REST resources that the application creates itself. One such object serves all requests,
 * while a resource that is registered by its class is made anew for each.
 *
 * <p>Source: {@code Configurable.register(Object)} and {@code Application.getSingletons()}.
 */
public final class RegisteredResources {
  private static final Set<String> REGISTERING = Set.of("register", "registerInstances");

  private RegisteredResources() {}

  /**
   * Returns whether {@code type} is a root resource that is created where resources are registered.
   */
  public static boolean contains(TypeSymbol type) {
    JavaProject project = type.project();
    return type.declaration().annotations().stream().anyMatch(it -> it.simpleName().equals("Path"))
        && project.filesReferringTo(type, file -> !file.test()).stream()
            .flatMap(file -> project.typesIn(file).stream())
            .flatMap(TypeSymbol::declaredMethods)
            .anyMatch(method -> registers(method) && creates(method, type));
  }

  private static boolean registers(MethodSymbol method) {
    return !method.owner().methods("getSingletons", 0).isEmpty()
        || !Collections.disjoint(CalledNames.in(method.declaration()), REGISTERING);
  }

  private static boolean creates(MethodSymbol method, TypeSymbol type) {
    return method
        .find(Expression.Creation.class)
        .anyMatch(made -> method.owner().resolve(made.type()).is(type.qualifiedName()));
  }
}
