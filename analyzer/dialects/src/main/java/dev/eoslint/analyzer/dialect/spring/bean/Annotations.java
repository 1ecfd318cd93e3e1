package dev.eoslint.analyzer.dialect.spring.bean;

import dev.eoslint.analyzer.ir.Annotation;
import dev.eoslint.analyzer.symbols.JavaType;
import dev.eoslint.analyzer.symbols.TypeSymbol;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** Finds annotations by what their names mean. */
public final class Annotations {

  private Annotations() {}

  /** Returns the annotation of the type {@code qualifiedName} among {@code annotations}. */
  public static Optional<Annotation> find(
      List<Annotation> annotations, String qualifiedName, TypeSymbol in) {
    return find(annotations, qualifiedName::equals, in);
  }

  /** Returns the first of {@code annotations} whose type has such a qualified name. */
  public static Optional<Annotation> find(
      List<Annotation> annotations, Predicate<String> type, TypeSymbol in) {
    for (Annotation annotation : annotations) {
      if (type.test(means(annotation, in))) {
        return Optional.of(annotation);
      }
    }
    return Optional.empty();
  }

  /** Returns the qualified name of the type of {@code annotation}. */
  public static String means(Annotation annotation, TypeSymbol in) {
    return in.resolveName(annotation.name()).map(JavaType::name).orElse(annotation.name());
  }
}
