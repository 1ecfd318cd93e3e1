package dev.eoslint.analyzer.engine.query;

import dev.eoslint.analyzer.ir.Expression;
import dev.eoslint.analyzer.ir.Statement;
import dev.eoslint.analyzer.ir.TreeWalk;
import dev.eoslint.analyzer.symbols.TypeSymbol;
import dev.eoslint.analyzer.symbols.TypedExpression;
import dev.eoslint.analyzer.symbols.VariableSymbol;
import java.util.Optional;
import java.util.Set;

/**
 * Recognizes a condition that holds once a count reaches a limit, such as {@code batch.size() >=
 * 100} or {@code count % 100 == 0}, and extracts the limit. {@link TimeThresholds} does the same
 * for elapsed time.
 */
final class CountThresholds {

  private static final Set<String> REACHED = Set.of(">=", ">", "==");

  private CountThresholds() {}

  /**
   * Returns the number that a count has to reach for {@code condition} to hold, or a multiple of
   * which it has to be; nothing if no count decides.
   *
   * @param type the type that the condition is written in
   */
  static Optional<Expression> limit(Expression condition, TypeSymbol type) {
    if (!(condition instanceof Expression.Binary binary)) {
      return Optional.empty();
    } else if (binary.operator().equals("&&")) {
      return limit(binary.left(), type).or(() -> limit(binary.right(), type));
    } else if (!REACHED.contains(binary.operator()) || !isCount(binary.left(), type)) {
      return Optional.empty();
    }
    return Optional.of(
        binary.left() instanceof Expression.Binary remainder ? remainder.right() : binary.right());
  }

  private static boolean isCount(Expression side, TypeSymbol type) {
    if (side instanceof Expression.Name) {
      return new TypedExpression(side, type)
          .variable()
          .filter(it -> isCounter(it, type))
          .isPresent();
    } else if (side instanceof Expression.Call call) {
      return call.name().equals("size") && call.arguments().isEmpty();
    }
    return side instanceof Expression.Binary remainder
        && remainder.operator().equals("%")
        && isCount(remainder.left(), type);
  }

  /** A loop over elements counts them; a number that each round of a poll raises is a time. */
  private static boolean isCounter(VariableSymbol variable, TypeSymbol type) {
    return type.find(Statement.Loop.class)
        .filter(loop -> loop.element().isPresent())
        .flatMap(loop -> TreeWalk.find(Expression.Unary.class, loop.body()))
        .filter(unary -> unary.operator().contains("++"))
        .anyMatch(
            unary -> new TypedExpression(unary.operand(), type).names(variable.declaration()));
  }
}
