package dev.eoslint.analyzer.pipeline.call;

import dev.eoslint.analyzer.ir.Expression;
import dev.eoslint.analyzer.symbols.JavaType;
import dev.eoslint.analyzer.symbols.MethodSymbol;
import dev.eoslint.analyzer.symbols.TypeSymbol;
import dev.eoslint.analyzer.symbols.TypedExpression;
import java.util.List;
import java.util.Set;

/** Recognizes the calls that only fill or read an object of a generated class. */
final class GeneratedData {
  private static final Set<String> ON_COLLECTIONS =
      Set.of("add", "put", "of", "get", "orElse", "isPresent");

  private GeneratedData() {}

  static boolean isAccessedBy(JavaType type, String method, int arguments) {
    return type.generated()
        .filter(generated ->
            isMessage(generated) || onlyAccesses(generated.methodsInAncestry(method, arguments)))
        .isPresent();
  }

  /** The outline from a schema has nothing but fields. */
  private static boolean isMessage(TypeSymbol type) {
    return (type.declaration().methods().isEmpty() && type.superTypes().isEmpty())
        || type.superTypeNames().stream()
            .anyMatch(name ->
                name.startsWith("org.apache.avro.specific.")
                    || name.startsWith("com.google.protobuf.GeneratedMessage"));
  }

  private static boolean onlyAccesses(List<MethodSymbol> overloads) {
    return !overloads.isEmpty()
        && overloads.stream()
            .allMatch(each ->
                each.owner().isConcreteClass()
                    && each.declaration().body().isPresent()
                    && each.find(Expression.Call.class)
                        .allMatch(call ->
                            ON_COLLECTIONS.contains(call.name())
                                && !isOnClient(call, each.owner())));
  }

  /** A client has methods called {@code put} and {@code get} too. */
  private static boolean isOnClient(Expression.Call call, TypeSymbol owner) {
    return call.scope()
        .flatMap(Expression::variableName)
        .map(name ->
            new TypedExpression(call, owner)
                .receiver()
                .flatMap(TypedExpression::field)
                .map(field -> field.type().name())
                .orElse(name))
        .filter(type -> type.startsWith("java.util.") || type.endsWith("JsonNullable"))
        .isEmpty();
  }
}
