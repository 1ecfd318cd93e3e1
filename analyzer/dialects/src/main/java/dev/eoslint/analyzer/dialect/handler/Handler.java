package dev.eoslint.analyzer.dialect.handler;

import dev.eoslint.analyzer.ir.Expression;
import dev.eoslint.analyzer.ir.Variable;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.symbols.MethodSymbol;
import java.util.List;
import java.util.Optional;

/**
 * Code that seems to be called with records.
 *
 * @param method the method that is called, or the one in which {@code function} is written
 * @param function a lambda or method reference; absent if the method itself is the handler
 * @param locals the local variables that the function can see
 */
record Handler(MethodSymbol method, Optional<Expression> function, List<Variable> locals) {

  static Handler of(MethodSymbol method) {
    return new Handler(method, Optional.empty(), List.of());
  }

  Site code() {
    return function.map(Expression::site).orElse(method.declaration().site());
  }

  Site entry() {
    return function.map(Expression::site).orElse(method.declaration().nameSite());
  }

  /** Returns the parameters. Those of a method reference are not written down. */
  List<Variable> parameters() {
    return function
        .map(code -> code instanceof Expression.Lambda it ? it.parameters() : List.<Variable>of())
        .orElse(method.declaration().parameters());
  }
}
