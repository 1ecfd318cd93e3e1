package dev.eoslint.analyzer.dialect.aop;

import dev.eoslint.analyzer.ir.Annotation;
import dev.eoslint.analyzer.symbols.JavaType;
import dev.eoslint.analyzer.symbols.MethodSymbol;
import dev.eoslint.analyzer.symbols.TypeSymbol;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A called method as a proxy sees it, with what it inherits.
 *
 * @param types the qualified names of its class and of the supertypes
 * @param declaration absent for a method of a library
 */
public record Callee(
    List<String> types,
    String name,
    Optional<MethodSymbol> declaration,
    List<Mark> onMethod,
    List<Mark> onClass) {

  /** An annotation, and the type in which it is written. */
  public record Mark(Annotation annotation, TypeSymbol in) {
    public static Stream<Mark> on(TypeSymbol type) {
      return type.declaration().annotations().stream().map(each -> new Mark(each, type));
    }

    public static Stream<Mark> on(MethodSymbol method) {
      return method.declaration().annotations().stream()
          .map(each -> new Mark(each, method.owner()));
    }
  }

  public static Callee of(MethodSymbol method) {
    return of(
        method.owner(),
        method.declaration().name(),
        method
            .owner()
            .methods(method.declaration().name(), method.declaration().parameters().size())
            .stream()
            .filter(other -> other.equals(method) || !other.owner().equals(method.owner())));
  }

  public static Callee of(JavaType type, String name, int arguments) {
    return type.symbol()
        .map(symbol -> of(symbol, name, symbol.methods(name, arguments).stream()))
        .orElseGet(
            () -> new Callee(List.of(type.name()), name, Optional.empty(), List.of(), List.of()));
  }

  private static Callee of(TypeSymbol type, String name, Stream<MethodSymbol> declarations) {
    List<MethodSymbol> all = declarations.toList();
    return new Callee(
        Stream.concat(Stream.of(type.qualifiedName()), type.superTypeNames().stream()).toList(),
        name,
        all.stream().findFirst(),
        all.stream().flatMap(Mark::on).toList(),
        type.lineage().stream().flatMap(Mark::on).toList());
  }

  public Stream<Mark> marks() {
    return Stream.concat(onMethod.stream(), onClass.stream());
  }
}
