package dev.eoslint.analyzer.engine.interpreter;

import dev.eoslint.analyzer.ir.Expression;
import dev.eoslint.analyzer.ir.Variable;
import dev.eoslint.analyzer.symbols.JavaType;
import dev.eoslint.analyzer.symbols.LocalSymbol;
import dev.eoslint.analyzer.symbols.TypeSymbol;
import dev.eoslint.analyzer.symbols.TypeSymbol.FieldSymbol;
import dev.eoslint.analyzer.symbols.TypedExpression;
import java.util.Optional;

/**
 * Finds the static type of an expression from the declarations of variables, fields and methods,
 * without type inference. The interpreter uses it where an abstract value does not carry its type,
 * as in overload resolution.
 */
final class DeclaredTypes {

  Optional<JavaType> of(Expression expression, ExecutionContext at) {
    TypeSymbol in = at.frame().type();
    if (expression instanceof Expression.Name name) {
      return isLocal(name, at)
          ? localOf(name, at)
              .map(Variable::type)
              .filter(type -> !type.isInferred())
              .map(in::resolve)
          : in.fieldInScope(name.identifier())
              .map(field -> Fields.typeOf(field, at.frame().self(), at.state()));
    } else if (expression instanceof Expression.Select select) {
      return field(select, at).map(field -> Fields.typeOf(field, at.frame().self(), at.state()));
    } else if (expression instanceof Expression.Cast cast) {
      return Optional.of(in.resolve(cast.type()));
    } else if (expression instanceof Expression.This self) {
      return self.qualifier().isEmpty()
          ? Optional.of(JavaType.of(in))
          : self.qualifier().flatMap(in::resolveName);
    } else if (expression instanceof Expression.Super) {
      return in.superClass().map(JavaType::of);
    } else if (expression instanceof Expression.Call call) {
      return resultOf(call, at);
    }
    return Optional.empty();
  }

  Optional<FieldSymbol> field(Expression.Select select, ExecutionContext at) {
    return of(select.scope(), at)
        .filter(type -> type.arrayDepth() == 0)
        .flatMap(JavaType::symbol)
        .flatMap(type -> type.field(select.name()));
  }

  private Optional<JavaType> resultOf(Expression.Call call, ExecutionContext at) {
    Optional<TypeSymbol> owner =
        call.scope().isEmpty()
            ? Optional.of(at.frame().type())
            : call.scope().flatMap(scope -> of(scope, at)).flatMap(JavaType::symbol);
    return owner
        .map(type -> type.methods(call.name(), call.arguments().size()))
        .filter(methods -> methods.size() == 1)
        .map(methods -> methods.get(0).returnType());
  }

  private static Optional<Variable> localOf(Expression.Name name, ExecutionContext at) {
    return new TypedExpression(name, at.frame().type()).local().map(LocalSymbol::declaration);
  }

  private static boolean isLocal(Expression.Name name, ExecutionContext at) {
    return at.state().variable(name.identifier()).isPresent()
        || EnclosingInstances.captured(name.identifier(), at).isPresent();
  }

  /**
   * Returns whether {@code expression} is a local variable or parameter that gets its object from
   * elsewhere.
   */
  boolean isAlias(Expression expression, ExecutionContext at) {
    return expression instanceof Expression.Name name
        && isLocal(name, at)
        && localOf(name, at)
            .flatMap(Variable::initialiser)
            .filter(
                value -> value instanceof Expression.Creation || value instanceof Expression.Call)
            .isEmpty();
  }
}
