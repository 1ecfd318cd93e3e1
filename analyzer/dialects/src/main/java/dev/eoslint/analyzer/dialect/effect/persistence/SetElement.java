package dev.eoslint.analyzer.dialect.effect.persistence;

import dev.eoslint.analyzer.dialect.effect.origin.ValueOrigins;
import dev.eoslint.analyzer.engine.state.HeapObject.Instance;
import dev.eoslint.analyzer.engine.state.State;
import dev.eoslint.analyzer.ir.Annotation;
import dev.eoslint.analyzer.ir.AnnotationMembers;
import dev.eoslint.analyzer.ir.Expression;
import dev.eoslint.analyzer.ir.TypeDeclaration;
import dev.eoslint.analyzer.knowledge.names.BeanProperties;
import dev.eoslint.analyzer.symbols.JavaType;
import dev.eoslint.analyzer.symbols.MethodSymbol;
import dev.eoslint.analyzer.symbols.TypeSymbol;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** What a set that holds the element of the first attempt does with that of a retry. */
enum SetElement {
  DROPPED,
  KEPT,
  UNKNOWN;

  private static final Set<String> LOMBOK = Set.of("EqualsAndHashCode", "Data", "Value");

  /**
   * Judges an object that the code has created.
   *
   * @param newFields the fields that differ in a retry, whatever they hold now
   */
  static SetElement of(Instance element, Collection<String> newFields, State state) {
    Set<String> differing = new HashSet<>(newFields);
    element
        .fields()
        .forEach((field, value) -> {
          if (ValueOrigins.of(value, state).changesOnRetry()) {
            differing.add(field);
          }
        });
    for (TypeSymbol type : element.type().lineage()) {
      Optional<MethodSymbol> equals =
          type.declaredMethods(it -> it.name().equals("equals")).findFirst();
      if (equals.isPresent()) {
        return uses(equals.get(), differing) ? UNKNOWN : DROPPED;
      } else if (LOMBOK.stream().anyMatch(name -> type.declaration().annotation(name).isPresent())
          || type.declaration().kind() == TypeDeclaration.Kind.RECORD) {
        return differing.stream().anyMatch(field -> isCompared(field, type)) ? UNKNOWN : DROPPED;
      }
    }
    // A class of a library may compare anything.
    return element.type().allSuperTypes().allMatch(SetElement::hasNoEquals) ? KEPT : UNKNOWN;
  }

  private static boolean hasNoEquals(JavaType parent) {
    return parent.symbol().isPresent() || parent.name().startsWith("java.");
  }

  private static boolean uses(MethodSymbol equals, Set<String> fields) {
    return equals
        .find(Expression.class)
        .flatMap(code -> code.methodName().or(code::lastName).stream())
        .anyMatch(name -> fields.contains(name) || fields.contains(BeanProperties.readBy(name)));
  }

  /** Returns whether a generated {@code equals} may compare a field. */
  private static boolean isCompared(String name, TypeSymbol type) {
    List<String> marks =
        type.field(name).stream()
            .flatMap(field -> field.declaration().annotations().stream())
            .map(Annotation::simpleName)
            .toList();
    Optional<Annotation> options = type.declaration().annotation("EqualsAndHashCode");
    if (options.filter(it -> it.member("of").isPresent()).isPresent()) {
      return AnnotationMembers.strings(options.get(), "of").contains(name);
    } else if (options
        .filter(it -> AnnotationMembers.isTrue(it, "onlyExplicitlyIncluded"))
        .isPresent()) {
      return marks.contains("Include");
    }
    return !marks.contains("Exclude")
        && options.filter(it -> AnnotationMembers.strings(it, "exclude").contains(name)).isEmpty();
  }
}
