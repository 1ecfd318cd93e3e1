package dev.eoslint.analyzer.dialect.evident;

import dev.eoslint.analyzer.ir.Expression;
import dev.eoslint.analyzer.symbols.TypeSymbol;
import dev.eoslint.analyzer.symbols.TypedExpression;
import java.util.Optional;

/** A call on a producer, with the type that it stands in. */
record ProducerStep(Expression.Call call, TypeSymbol in) {
  /** Returns whether both are made on the producer of one field. */
  boolean sharesFieldWith(ProducerStep other) {
    return field().isPresent() && field().equals(other.field());
  }

  private Optional<TypeSymbol.FieldSymbol> field() {
    return call.scope().flatMap(scope -> new TypedExpression(scope, in).field());
  }
}
