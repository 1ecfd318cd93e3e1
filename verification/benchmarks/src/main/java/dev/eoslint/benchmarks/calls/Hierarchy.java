package dev.eoslint.benchmarks.calls;

import com.github.javaparser.ast.CompilationUnit;
import com.github.javaparser.ast.Node;
import com.github.javaparser.ast.body.TypeDeclaration;
import com.github.javaparser.ast.nodeTypes.NodeWithExtends;
import com.github.javaparser.ast.nodeTypes.NodeWithImplements;
import com.github.javaparser.ast.type.ClassOrInterfaceType;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/** The types of some modules, and which of them extends which. */
final class Hierarchy {
  private final Sources sources;
  private final Set<String> modules;
  private final Map<String, List<TypeDeclaration<?>>> around = new HashMap<>();

  Hierarchy(Sources sources, Set<String> modules) {
    this.sources = sources;
    this.modules = modules;
  }

  /** Returns the type that a simple name means at a place; nothing for a library's. */
  Optional<TypeDeclaration<?>> find(String name, Node place) {
    CompilationUnit unit = place.findCompilationUnit().orElseThrow();
    String module = Modules.of(sources.fileOf(place));
    Optional<String> imported =
        unit.getImports().stream()
            .filter(each -> each.getName().getIdentifier().equals(name))
            .map(each -> each.getNameAsString())
            .findFirst();
    return around(name).stream()
        .filter(type -> type.getNameAsString().equals(name))
        .filter(type -> imported.isEmpty() || imported.equals(type.getFullyQualifiedName()))
        .min(
            Comparator.comparing((Node type) -> !sources.fileOf(type).equals(sources.fileOf(place)))
                .thenComparing(type -> !packageOf(type).equals(packageOf(unit)))
                .thenComparing(type -> !Modules.of(sources.fileOf(type)).equals(module)));
  }

  Optional<TypeDeclaration<?>> find(ClassOrInterfaceType written) {
    return find(written.getNameAsString(), written);
  }

  /** Returns a type and its supertypes in the sources, the nearest first. */
  List<TypeDeclaration<?>> upFrom(TypeDeclaration<?> type) {
    return closure(type, each -> parentsOf(each).flatMap(parent -> find(parent).stream()));
  }

  /** Returns a type and its subtypes. */
  List<TypeDeclaration<?>> downFrom(TypeDeclaration<?> type) {
    return closure(
        type,
        parent ->
            around(parent.getNameAsString()).stream()
                .filter(child ->
                    parentsOf(child)
                        .filter(each -> each.getName().equals(parent.getName()))
                        .flatMap(each -> find(each).stream())
                        .anyMatch(each -> isSame(each, parent))));
  }

  boolean isSubtype(TypeDeclaration<?> type, TypeDeclaration<?> parent) {
    return upFrom(type).stream().anyMatch(each -> isSame(each, parent));
  }

  /** Returns what a type extends and implements, as it is written. */
  static Stream<ClassOrInterfaceType> parentsOf(TypeDeclaration<?> type) {
    return Stream.concat(
        type instanceof NodeWithExtends<?> child
            ? child.getExtendedTypes().stream()
            : Stream.empty(),
        type instanceof NodeWithImplements<?> child
            ? child.getImplementedTypes().stream()
            : Stream.empty());
  }

  /** Returns the types whose body holds a node, the innermost first. */
  static Stream<TypeDeclaration<?>> typesAround(Node node) {
    return node.stream(Node.TreeTraversal.PARENTS)
        .flatMap(
            each -> each instanceof TypeDeclaration<?> type ? Stream.of(type) : Stream.empty());
  }

  private List<TypeDeclaration<?>> around(String name) {
    return around.computeIfAbsent(
        name,
        first ->
            sources.filesAround(name).stream()
                .filter(file -> modules.contains(Modules.of(file)))
                .flatMap(file -> sources.unit(file).stream())
                .flatMap(unit -> unit.findAll(TypeDeclaration.class).stream())
                .<TypeDeclaration<?>>map(type -> type)
                .toList());
  }

  private List<TypeDeclaration<?>> closure(
      TypeDeclaration<?> start, Function<TypeDeclaration<?>, Stream<TypeDeclaration<?>>> next) {
    List<TypeDeclaration<?>> found = new ArrayList<>(List.of(start));
    for (int i = 0; i < found.size(); i++) {
      for (TypeDeclaration<?> type : next.apply(found.get(i)).toList()) {
        if (found.stream().noneMatch(each -> isSame(each, type))) {
          found.add(type);
        }
      }
    }
    return found;
  }

  /** The parser's own equality compares the content of nodes. */
  private boolean isSame(Node one, Node other) {
    return one.getRange().equals(other.getRange())
        && sources.fileOf(one).equals(sources.fileOf(other));
  }

  private static String packageOf(Node node) {
    return node.findCompilationUnit()
        .flatMap(CompilationUnit::getPackageDeclaration)
        .map(each -> each.getNameAsString())
        .orElse("");
  }
}
