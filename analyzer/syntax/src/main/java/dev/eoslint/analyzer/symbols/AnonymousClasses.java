package dev.eoslint.analyzer.symbols;

import dev.eoslint.analyzer.ir.Expression;
import dev.eoslint.analyzer.source.SourceFile;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Finds the anonymous classes that extend or implement a type, such as {@code new Handler() { ...
 * }}, so that virtual dispatch can consider them. The index of subtypes lists only named classes,
 * so this searches the files that refer to the type.
 */
final class AnonymousClasses {
  private final JavaProject project;
  private final Map<TypeSymbol, List<SourceFile>> creators = new HashMap<>();
  private final Map<SourceFile, List<TypeSymbol>> byFile = new HashMap<>();

  AnonymousClasses(JavaProject project) {
    this.project = project;
  }

  Stream<TypeSymbol> extending(TypeSymbol type) {
    return Stream.concat(Stream.of(type), project.subtypesOf(type))
        .flatMap(base -> creators.computeIfAbsent(base, this::findCreators).stream())
        .distinct()
        .flatMap(file -> byFile.computeIfAbsent(file, first -> in(project.typesIn(file))).stream())
        .filter(anonymous -> anonymous.lineage().contains(type));
  }

  private List<SourceFile> findCreators(TypeSymbol base) {
    return project.filesReferringTo(base, file -> !file.test() && mayExtend(file, base)).stream()
        .filter(file -> creates(project.contentOf(file), base))
        .toList();
  }

  private boolean mayExtend(SourceFile file, TypeSymbol base) {
    return project
        .sources()
        .inheritedByCompiled(file)
        .map(names -> names.contains(base.declaration().name()))
        .orElse(true);
  }

  private static boolean creates(String text, TypeSymbol type) {
    return type.enclosing().anyMatch(each -> text.contains("new " + each.declaration().name()));
  }

  /** A type comes before those inside it, so the last one around a class is its outer type. */
  private static List<TypeSymbol> in(List<TypeSymbol> named) {
    List<TypeSymbol> all = new ArrayList<>(named);
    named.stream()
        .filter(type -> type.outer().isEmpty())
        .flatMap(type -> type.find(Expression.Creation.class))
        .flatMap(creation -> creation.body().stream())
        .forEach(body ->
            all.stream()
                .filter(type -> type.declaration().site().contains(body.site()))
                .reduce((outer, inner) -> inner)
                .ifPresent(outer -> all.add(outer.inner(body))));
    return all.subList(named.size(), all.size());
  }
}
