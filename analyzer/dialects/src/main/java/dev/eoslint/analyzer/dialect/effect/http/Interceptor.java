package dev.eoslint.analyzer.dialect.effect.http;

import dev.eoslint.analyzer.ir.Expression;
import dev.eoslint.analyzer.symbols.JavaType;
import dev.eoslint.analyzer.symbols.TypeSymbol;
import dev.eoslint.analyzer.symbols.TypedExpression;
import java.util.Optional;

/**
 * The code of one interceptor.
 *
 * @param type its class, or the class that {@code function} is written in
 * @param function its lambda or method reference, if it is one
 */
record Interceptor(TypeSymbol type, Optional<Expression> function) {

  /** Returns whether the code of this interceptor is written inside {@code code}. */
  boolean isWrittenIn(TypedExpression code) {
    return code.expression()
        .site()
        .contains(function.map(Expression::site).orElseGet(() -> type.declaration().site()));
  }

  /** Returns whether an object of a class may be this interceptor, or hold and run it. */
  boolean mayBePartOf(JavaType other) {
    return other.symbol().stream()
        .flatMap(symbol -> symbol.lineage().stream())
        .anyMatch(each ->
            type.enclosing().anyMatch(each::equals)
                || each.equals(type)
                || (function.isEmpty() && (type.lineage().contains(each) || isUsedIn(each))));
  }

  private boolean isUsedIn(TypeSymbol user) {
    return user.find(Expression.class)
        .flatMap(code -> new TypedExpression(code, user).types().stream())
        .anyMatch(used -> used.symbol().filter(type::equals).isPresent());
  }
}
