package dev.eoslint.analyzer.symbols;

import dev.eoslint.analyzer.ir.Variable;
import java.util.Optional;

/** A field, local variable or parameter. */
public sealed interface VariableSymbol permits LocalSymbol, TypeSymbol.FieldSymbol {

  /** Returns the type in whose code it is declared. */
  TypeSymbol owner();

  Variable declaration();

  /** Returns its type as it is declared. */
  default JavaType type() {
    return owner().resolve(declaration().type());
  }

  /** Returns the initial value in its declaration. */
  default Optional<TypedExpression> initializer() {
    return declaration().initialiser().map(value -> new TypedExpression(value, owner()));
  }

  /**
   * Returns the expressions that assign, increment or decrement it. For a field that is neither
   * private nor final, this reads all files that may use it.
   */
  default Resolution<TypedExpression> assignments() {
    return owner().project().resolver().assignmentsTo(this);
  }
}
