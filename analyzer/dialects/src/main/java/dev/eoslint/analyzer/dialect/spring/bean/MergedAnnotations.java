package dev.eoslint.analyzer.dialect.spring.bean;

import dev.eoslint.analyzer.dialect.inject.AnnotationValue;
import dev.eoslint.analyzer.ir.Annotation;
import dev.eoslint.analyzer.ir.Method;
import dev.eoslint.analyzer.ir.Variable;
import dev.eoslint.analyzer.symbols.JavaType;
import dev.eoslint.analyzer.symbols.MethodSymbol;
import dev.eoslint.analyzer.symbols.TypeSymbol;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Finds annotations that are repeated, inherited, or part of a composed annotation.
 *
 * <p>Source: {@code AnnotatedElementUtils.findMergedAnnotation} of the Spring Framework.
 */
public final class MergedAnnotations {

  private MergedAnnotations() {}

  /** Returns the annotations of {@code method}, or else of the nearest method that it overrides. */
  public static List<MergedAnnotation> on(MethodSymbol method, String name) {
    return nearest(
        overridden(method)
            .map(each ->
                among(each.declaration().annotations(), name, each.owner(), new HashSet<>())));
  }

  /** Returns the annotations of {@code type}, or else of its nearest annotated supertype. */
  public static List<MergedAnnotation> on(TypeSymbol type, String name) {
    return nearest(
        type.lineage().stream()
            .map(each -> among(each.declaration().annotations(), name, each, new HashSet<>())));
  }

  /** Returns the methods with a body that {@code type} declares or inherits. */
  public static List<MethodSymbol> methodsOf(TypeSymbol type) {
    List<MethodSymbol> methods = new ArrayList<>();
    Set<MethodSymbol> seen = new HashSet<>();
    for (TypeSymbol owner : type.lineage()) {
      for (Method declaration : owner.declaration().methods()) {
        MethodSymbol method = new MethodSymbol(owner, declaration);
        if (!declaration.isConstructor()
            && declaration.body().isPresent()
            && !seen.contains(method)) {
          methods.add(method);
          overridden(method).forEach(seen::add);
        }
      }
    }
    return methods;
  }

  private static List<MergedAnnotation> nearest(Stream<List<MergedAnnotation>> levels) {
    return levels.filter(found -> !found.isEmpty()).findFirst().orElseGet(List::of);
  }

  /** Returns {@code method} followed by the methods that it overrides. */
  private static Stream<MethodSymbol> overridden(MethodSymbol method) {
    Method declaration = method.declaration();
    return method.owner().methods(declaration.name(), declaration.parameters().size()).stream()
        .filter(other ->
            other.equals(method)
                || (!other.owner().equals(method.owner()) && overrides(declaration, other)));
  }

  private static boolean overrides(Method method, MethodSymbol inherited) {
    List<Variable> parameters = inherited.declaration().parameters();
    List<String> variables = inherited.owner().declaration().typeParameters();
    return parameters.size() == method.parameters().size()
        && IntStream.range(0, parameters.size())
            .allMatch(index -> {
              String type = parameters.get(index).type().simpleName();
              return variables.contains(type)
                  || type.equals(method.parameters().get(index).type().simpleName());
            });
  }

  private static List<MergedAnnotation> among(
      List<Annotation> annotations, String name, TypeSymbol scope, Set<TypeSymbol> visited) {
    List<MergedAnnotation> found = new ArrayList<>();
    for (Annotation annotation : annotations) {
      String type = Annotations.means(annotation, scope);
      if (type.equals(name)) {
        found.add(direct(annotation, scope));
      } else if (type.equals(name + "s")) {
        // Spring names the container of a repeatable annotation with the plural.
        direct(annotation, scope).elements("value").stream()
            .flatMap(element -> element.annotation().stream())
            .forEach(repeated -> found.add(direct(repeated, scope)));
      } else {
        scope
            .resolveName(annotation.name())
            .flatMap(JavaType::symbol)
            .filter(visited::add)
            .ifPresent(composed ->
                among(composed.declaration().annotations(), name, composed, visited)
                    .forEach(meta -> found.add(merge(meta, composed, direct(annotation, scope)))));
      }
    }
    return found;
  }

  private static MergedAnnotation direct(Annotation annotation, TypeSymbol scope) {
    Map<String, AnnotationValue> attributes = new HashMap<>();
    annotation
        .members()
        .forEach((name, value) -> attributes.put(name, new AnnotationValue(value, scope)));
    return new MergedAnnotation(annotation.site(), attributes);
  }

  private static MergedAnnotation merge(
      MergedAnnotation meta, TypeSymbol composed, MergedAnnotation use) {
    Map<String, AnnotationValue> attributes = new HashMap<>(meta.attributes());
    List<Variable> elements = composed.declaration().fields();
    for (Variable element : elements) {
      element
          .initialiser()
          .ifPresent(value ->
              attributes.put(target(element, composed), new AnnotationValue(value, composed)));
    }
    // Two elements can be aliases of one attribute, so explicit values come after all defaults.
    for (Variable element : elements) {
      use.member(element.name())
          .ifPresent(value -> attributes.put(target(element, composed), value));
    }
    return new MergedAnnotation(use.site(), attributes);
  }

  private static String target(Variable element, TypeSymbol composed) {
    return element.annotations().stream()
        .filter(annotation -> annotation.simpleName().equals("AliasFor"))
        .flatMap(alias -> direct(alias, composed).elements("attribute", "value").stream())
        .flatMap(value -> value.text().stream())
        .findFirst()
        .orElse(element.name());
  }
}
