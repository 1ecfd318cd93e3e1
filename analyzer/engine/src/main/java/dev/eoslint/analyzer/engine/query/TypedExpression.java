package dev.eoslint.analyzer.engine.query;

import dev.eoslint.analyzer.ir.Expression;
import dev.eoslint.analyzer.ir.Variable;
import dev.eoslint.analyzer.knowledge.names.LibraryName;
import dev.eoslint.analyzer.symbols.JavaType;
import dev.eoslint.analyzer.symbols.MethodSymbol;
import dev.eoslint.analyzer.symbols.TypeSymbol;
import java.util.Optional;
import java.util.stream.Stream;

/** An expression and the type that it stands in, with what declarations tell of it. */
public record TypedExpression(Expression expression, TypeSymbol in) {
  /** Broken code can declare a variable with itself. */
  private static final int MOST_STEPS = 30;

  public TypedExpression part(Expression other) {
    return new TypedExpression(other, in);
  }

  /** Returns the local variable or parameter that it names. */
  public Optional<Variable> local() {
    return expression instanceof Expression.Name name
        ? new LocalDeclarations().of(name, in)
        : Optional.empty();
  }

  /** Returns the field of the project that it names. */
  public Optional<TypeSymbol.FieldSymbol> field() {
    return field(0);
  }

  private Optional<TypeSymbol.FieldSymbol> field(int steps) {
    if (expression instanceof Expression.Select select) {
      return part(select.scope())
          .type(steps + 1)
          .flatMap(JavaType::symbol)
          .flatMap(owner -> owner.field(select.name()));
    }
    return expression.simpleName().filter(any -> local().isEmpty()).flatMap(in::fieldInScope);
  }

  /** Returns the method of the project that it calls. */
  public Optional<MethodSymbol> callee() {
    return expression instanceof Expression.Call call
        ? calleeOn(receiverOf(call, 0), call)
        : Optional.empty();
  }

  private Optional<JavaType> receiverOf(Expression.Call call, int steps) {
    return call.scope().flatMap(scope -> part(scope).type(steps + 1));
  }

  private Optional<MethodSymbol> calleeOn(Optional<JavaType> receiver, Expression.Call call) {
    Stream<TypeSymbol> owners =
        call.scope().isEmpty()
            ? Stream.concat(Stream.of(in), in.outer().stream())
            : receiver.flatMap(JavaType::symbol).stream();
    return owners
        .flatMap(owner -> owner.methods(call.name(), call.arguments().size()).stream())
        .findFirst();
  }

  /** A map, a supplier or a pool hands out what its last type argument names. */
  private static boolean takesOut(String method) {
    return LibraryName.HOLDER_ACCESSOR.matches(method)
        || method.startsWith("borrow")
        || method.equals("acquire");
  }

  /** Returns its declared type, or the type that it names. */
  public Optional<JavaType> type() {
    return type(0);
  }

  private Optional<JavaType> type(int steps) {
    if (steps > MOST_STEPS) {
      return Optional.empty();
    } else if (expression instanceof Expression.This) {
      return Optional.of(JavaType.of(in));
    } else if (expression instanceof Expression.Cast cast) {
      return Optional.of(in.resolve(cast.type()));
    } else if (expression instanceof Expression.Creation creation) {
      return Optional.of(in.resolve(creation.type()));
    } else if (expression instanceof Expression.Call call) {
      Optional<JavaType> receiver = receiverOf(call, steps);
      return calleeOn(receiver, call)
          .map(MethodSymbol::returnType)
          .filter(result -> !result.isVariable())
          .or(
              () ->
                  receiver
                      .filter(any -> takesOut(call.name()))
                      .flatMap(
                          holder -> holder.arguments().stream().reduce((earlier, later) -> later)));
    }
    Variable local = local().orElse(null);
    if (local == null) {
      return field(steps)
          .map(TypeSymbol.FieldSymbol::type)
          .or(() -> expression.dottedName().flatMap(in::resolveName));
    }
    return local.type().isInferred()
        ? local.initialiser().flatMap(value -> part(value).type(steps + 1))
        : Optional.of(in.resolve(local.type()));
  }
}
