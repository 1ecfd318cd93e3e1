package dev.eoslint.analyzer.engine.interpreter;

import dev.eoslint.analyzer.ir.Expression;
import dev.eoslint.analyzer.symbols.JavaType;
import dev.eoslint.analyzer.symbols.TypeSymbol;
import dev.eoslint.analyzer.symbols.TypedExpression;
import java.util.Optional;

/**
 * Resolves an expression such as {@code Status.OPEN}, or a statically imported {@code OPEN}, to the
 * enum constant of the project that it names, without evaluating it.
 */
final class ConstantNames {

  private ConstantNames() {}

  /**
   * A constant of an enum of the project.
   *
   * @param type the enum
   */
  record Constant(TypeSymbol type, String name) {}

  /** Returns the constant that an expression of the class {@code in} names. */
  static Optional<Constant> named(Expression expression, TypeSymbol in) {
    TypedExpression code = new TypedExpression(expression, in);
    if (expression instanceof Expression.Select select) {
      return select
          .scope()
          .dottedName()
          .filter(any -> code.part(select.scope()).variable().isEmpty())
          .flatMap(in::resolveName)
          .flatMap(JavaType::symbol)
          .flatMap(type -> of(type, select.name()));
    }
    return expression
        .simpleName()
        .filter(any -> code.variable().isEmpty())
        .flatMap(name -> in.ownersOf(name).flatMap(type -> of(type, name).stream()).findFirst());
  }

  private static Optional<Constant> of(TypeSymbol type, String name) {
    return type.hasEnumConstant(name) ? Optional.of(new Constant(type, name)) : Optional.empty();
  }
}
