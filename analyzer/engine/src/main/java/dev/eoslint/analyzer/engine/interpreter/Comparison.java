package dev.eoslint.analyzer.engine.interpreter;

import dev.eoslint.analyzer.ir.Expression;
import dev.eoslint.analyzer.symbols.TypeSymbol;
import java.util.Optional;

/**
 * A condition that has been recognized as a comparison with {@code null} or an enum constant, such
 * as {@code x != null} or {@code status.equals(Status.OPEN)}. The interpreter tracks these as path
 * conditions.
 *
 * @param subject what is compared
 * @param constant the constant; absent for {@code null}
 * @param negated whether it asks for the opposite
 */
record Comparison(Expression subject, Optional<ConstantNames.Constant> constant, boolean negated) {

  /**
   * Returns the comparison that {@code condition} is.
   *
   * @param in the type whose code it is
   */
  static Optional<Comparison> in(Expression condition, TypeSymbol in) {
    if (condition instanceof Expression.Binary binary
        && (binary.operator().equals("==") || binary.operator().equals("!="))) {
      boolean negated = binary.operator().equals("!=");
      return of(binary.left(), binary.right(), negated, in)
          .or(() -> of(binary.right(), binary.left(), negated, in));
    } else if (condition instanceof Expression.Call call
        && call.name().equals("equals")
        && call.arguments().size() == 1) {
      return call.scope().flatMap(scope -> byMethod(scope, call.arguments().get(0), in));
    }
    return Optional.empty();
  }

  /** What another call returned is not the last result any more behind {@code equals}. */
  private static Optional<Comparison> byMethod(Expression left, Expression right, TypeSymbol in) {
    return of(left, right, false, in)
        .or(() -> of(right, left, false, in))
        .filter(comparison -> comparison.constant.isPresent())
        .filter(comparison -> comparison.subject instanceof Expression.Name);
  }

  private static Optional<Comparison> of(
      Expression subject, Expression other, boolean negated, TypeSymbol in) {
    if (other.isNull()) {
      return Optional.of(new Comparison(subject, Optional.empty(), negated));
    }
    return ConstantNames.named(other, in)
        .map(constant -> new Comparison(subject, Optional.of(constant), negated));
  }
}
