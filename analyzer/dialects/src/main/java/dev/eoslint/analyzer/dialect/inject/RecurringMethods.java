package dev.eoslint.analyzer.dialect.inject;

import dev.eoslint.analyzer.ir.Annotation;
import dev.eoslint.analyzer.knowledge.library.ApiTables;
import dev.eoslint.analyzer.knowledge.names.LibraryName;
import dev.eoslint.analyzer.symbols.JavaType;
import dev.eoslint.analyzer.symbols.MethodSymbol;
import dev.eoslint.analyzer.symbols.TypeSymbol;
import java.util.List;
import java.util.Set;

/**
 * Methods that a clock or a source of messages calls. Each framework has annotations and interfaces
 * of its own for them, but all name them alike, so the package does not count.
 */
final class RecurringMethods {
  /**
   * These resolve from an import on demand. Other libraries' {@code Timeout} only limits a call.
   */
  private static final Set<String> QUALIFIED = ApiTables.names("recurring-annotations");

  private RecurringMethods() {}

  static boolean isKnown(String qualifiedName) {
    return QUALIFIED.contains(qualifiedName);
  }

  static boolean contains(MethodSymbol method) {
    List<Annotation> annotations = method.declaration().annotations();
    return Annotated.find(annotations, QUALIFIED, method.owner()).isPresent()
        || annotations.stream().anyMatch(each -> recurs(each, method.owner()))
        || method
            .owner()
            .allSuperTypes()
            .filter(parent -> parent.symbol().isEmpty())
            .anyMatch(parent ->
                LibraryName.RECURRING_CALLBACK.matches(
                    parent.simpleName() + "." + method.declaration().name()));
  }

  /** The project's own annotation means what it is annotated with, whatever its name. */
  private static boolean recurs(Annotation annotation, TypeSymbol in) {
    return in
        .resolveName(annotation.name())
        .flatMap(JavaType::symbol)
        .map(own -> own.declaration().annotations())
        .orElse(List.of(annotation))
        .stream()
        .anyMatch(each -> LibraryName.RECURRING_ANNOTATION.matches(each.simpleName()));
  }
}
