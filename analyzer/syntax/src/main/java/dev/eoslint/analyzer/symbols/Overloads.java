package dev.eoslint.analyzer.symbols;

import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/** Narrows the methods that have the name of a call to those that it may mean. */
final class Overloads {
  private static final Set<String> TEXT_TYPES =
      Set.of(
          "java.lang.String",
          "java.lang.Object",
          "java.lang.CharSequence",
          "java.lang.Comparable",
          "java.io.Serializable");
  private static final Set<String> PRIMITIVES =
      Set.of("boolean", "byte", "char", "short", "int", "long", "float", "double");

  private Overloads() {}

  /**
   * Returns the candidates without those that an earlier one overrides, or that an argument cannot
   * fit.
   *
   * @param arguments gives the type of each argument, if it is certain. It is only asked if there
   *     is a choice
   */
  static List<MethodSymbol> among(
      List<MethodSymbol> candidates, Supplier<List<Optional<JavaType>>> arguments) {
    if (candidates.size() < 2) {
      return candidates;
    }
    Set<List<String>> signatures = new HashSet<>();
    List<MethodSymbol> distinct =
        candidates.stream()
            .sorted(
                Comparator.comparing(
                    each -> each.owner().isInterface() && each.declaration().body().isEmpty()))
            .filter(each ->
                signatures.add(
                    each.parameterTypes().map(type -> type.name() + type.arrayDepth()).toList()))
            .toList();
    if (distinct.size() < 2) {
      return distinct;
    }
    List<Optional<JavaType>> given = arguments.get();
    List<MethodSymbol> fitting = distinct.stream().filter(each -> mayTake(each, given)).toList();
    return fitting.isEmpty() ? distinct : fitting;
  }

  private static boolean mayTake(MethodSymbol method, List<Optional<JavaType>> given) {
    List<JavaType> wanted = method.parameterTypes().toList();
    int fixed =
        Math.min(given.size(), wanted.size() - (method.declaration().variableArity() ? 1 : 0));
    return IntStream.range(0, fixed)
        .allMatch(
            index -> given.get(index).map(type -> mayFit(type, wanted.get(index))).orElse(true));
  }

  /**
   * Returns false only if that is certain. The super types of a library's classes are not known.
   */
  private static boolean mayFit(JavaType given, JavaType wanted) {
    if (given.name().equals(wanted.name())
        || given.isVariable()
        || wanted.isVariable()
        || given.arrayDepth() + wanted.arrayDepth() > 0) {
      return true;
    } else if (given.is("java.lang.String")) {
      return TEXT_TYPES.contains(wanted.name());
    } else if (wanted.is("java.lang.String")) {
      return false;
    } else if (wanted.symbol().isPresent()) {
      return given
          .symbol()
          .map(own -> own.superTypeNames().contains(wanted.name()))
          .orElse(!PRIMITIVES.contains(given.name()) && !given.name().startsWith("java."));
    }
    return given.symbol().isEmpty() || !PRIMITIVES.contains(wanted.name());
  }
}
