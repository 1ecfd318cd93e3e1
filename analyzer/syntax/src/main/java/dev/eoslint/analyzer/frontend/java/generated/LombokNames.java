package dev.eoslint.analyzer.frontend.java.generated;

import dev.eoslint.analyzer.ir.Annotation;
import dev.eoslint.analyzer.ir.JavaFile;
import java.util.List;
import java.util.Optional;

/** Which annotations of a file are those of Lombok. */
record LombokNames(List<JavaFile.Import> imports) {

  private static final String ROOT = "lombok";

  /** Returns the annotation {@code lombok.simpleName} among {@code annotations}. */
  Optional<Annotation> find(List<Annotation> annotations, String simpleName) {
    return annotations.stream()
        .filter(annotation -> annotation.simpleName().equals(simpleName))
        .filter(this::isLomboks)
        .findFirst();
  }

  boolean has(List<Annotation> annotations, String simpleName) {
    return find(annotations, simpleName).isPresent();
  }

  private boolean isLomboks(Annotation annotation) {
    return annotation.name().startsWith(ROOT + ".")
        || imports.stream()
            .filter(each -> !each.isStatic())
            .anyMatch(each ->
                each.onDemand()
                    ? isPackage(each.name()) && Character.isUpperCase(annotation.name().charAt(0))
                    : each.name().startsWith(ROOT + ".")
                        && each.simpleName().equals(outermost(annotation.name())));
  }

  private static boolean isPackage(String name) {
    return name.equals(ROOT) || name.startsWith(ROOT + ".");
  }

  /** {@code Builder.Default} is found through the import of {@code Builder}. */
  private static String outermost(String name) {
    int dot = name.indexOf('.');
    return dot < 0 ? name : name.substring(0, dot);
  }
}
