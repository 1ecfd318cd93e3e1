package dev.eoslint.analyzer.dialect.inject;

import dev.eoslint.analyzer.ir.Annotation;
import dev.eoslint.analyzer.knowledge.names.Words;
import dev.eoslint.analyzer.symbols.JavaProject;
import dev.eoslint.analyzer.symbols.JavaType;
import dev.eoslint.analyzer.symbols.TypeSymbol;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Finds annotations by the qualified names of their types. */
public final class Annotated {

  private Annotated() {}

  /**
   * Returns the first of {@code annotations} whose type is one of {@code types}.
   *
   * @param in the type that they are written in or on
   */
  public static Optional<Annotation> find(
      List<Annotation> annotations, Set<String> types, TypeSymbol in) {
    return annotations.stream()
        .filter(annotation -> types.contains(typeOf(annotation, in)))
        .findFirst();
  }

  /**
   * Returns the annotations of the type {@code qualifiedName}, which may be repeated or grouped in
   * a container annotation.
   *
   * @param in the type that they are written in or on
   */
  public static List<Annotation> all(
      List<Annotation> annotations, String qualifiedName, TypeSymbol in) {
    return annotations.stream()
        .flatMap(annotation -> Stream.concat(Stream.of(annotation), contained(annotation, in)))
        .filter(annotation -> typeOf(annotation, in).equals(qualifiedName))
        .toList();
  }

  private static Stream<Annotation> contained(Annotation container, TypeSymbol in) {
    return AnnotationValue.in(container, in, "value")
        .flatMap(element -> element.annotation().stream());
  }

  /**
   * Returns the types that may use the annotation {@code qualifiedName}: those of the files that
   * hold a trigger word and its simple name.
   */
  public static List<TypeSymbol> typesMentioning(String qualifiedName, JavaProject project) {
    String simpleName = Words.afterLastDot(qualifiedName);
    return project.matteringContaining(List.of(simpleName)).stream()
        .flatMap(file -> project.typesIn(file).stream())
        .toList();
  }

  private static String typeOf(Annotation annotation, TypeSymbol in) {
    return in.resolveName(annotation.name()).map(JavaType::name).orElse(annotation.name());
  }
}
