package dev.eoslint.analyzer.symbols;

import java.util.List;
import java.util.Optional;

/** The types of the fields and results that only {@link Outlines} declare. */
public final class MemberTypes {
  private MemberTypes() {}

  /** Returns the type of a field of {@code owner}. */
  public static Optional<JavaType> ofField(JavaType owner, String name) {
    return owner.declaration().stream()
        .flatMap(type -> type.ancestry().stream())
        .flatMap(type ->
            type.declaration().field(name).map(field -> type.resolve(field.type())).stream())
        .findFirst()
        .filter(MemberTypes::hasBehavior);
  }

  /** Returns what a call yields, if the overloads in the nearest type that has any agree. */
  public static Optional<JavaType> ofResult(JavaType owner, String method, int arguments) {
    List<MethodSymbol> methods =
        owner
            .declaration()
            .map(type -> type.methodsInAncestry(method, arguments))
            .orElse(List.of());
    List<JavaType> results =
        methods.stream()
            .filter(each -> each.owner().isOutline() && each.owner().equals(methods.get(0).owner()))
            .map(MethodSymbol::returnType)
            .distinct()
            .toList();
    return results.stream().findFirst().filter(type -> results.size() == 1 && hasBehavior(type));
  }

  /**
   * A value keeps the first type that it gets. The variable that takes it knows a type variable or
   * the elements of a collection better.
   */
  private static boolean hasBehavior(JavaType type) {
    return type.arrayDepth() == 0
        && type.name().contains(".")
        && !type.name().startsWith("java.lang.")
        && !type.name().startsWith("java.util.")
        && type.arguments().stream().noneMatch(JavaType::isVariable);
  }
}
