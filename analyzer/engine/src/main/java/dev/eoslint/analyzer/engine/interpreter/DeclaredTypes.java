package dev.eoslint.analyzer.engine.interpreter;

import dev.eoslint.analyzer.ir.Expression;
import dev.eoslint.analyzer.symbols.JavaType;
import dev.eoslint.analyzer.symbols.MethodSymbol;
import dev.eoslint.analyzer.symbols.TypeSymbol.FieldSymbol;
import dev.eoslint.analyzer.symbols.TypedExpression;
import java.util.Optional;

/**
 * Finds the static type of an expression from the declarations of variables, fields and methods,
 * without type inference. The interpreter uses it where an abstract value does not carry its type,
 * as in overload resolution.
 */
final class DeclaredTypes {

  private DeclaredTypes() {}

  static Optional<JavaType> of(Expression expression, ExecutionContext at) {
    TypedExpression code = new TypedExpression(expression, at.frame().type());
    if (expression.lastName().isPresent()) {
      return code.variable()
          .filter(variable -> !variable.declaration().type().isInferred())
          .map(variable ->
              variable instanceof FieldSymbol field
                  ? Fields.typeOf(field, at.frame().self(), at.state())
                  : variable.type());
    } else if (expression instanceof Expression.Call) {
      return code.callees().only().map(MethodSymbol::returnType);
    } else if (expression instanceof Expression.Unary sign && sign.operator().equals("-")) {
      return of(sign.operand(), at);
    }
    return expression instanceof Expression.Cast
            || expression instanceof Expression.This
            || expression instanceof Expression.Super
        ? code.likelyType()
        : Optional.empty();
  }
}
