package dev.eoslint.analyzer.engine.interpreter;

import dev.eoslint.analyzer.ir.Expression;
import dev.eoslint.analyzer.ir.Statement;
import dev.eoslint.analyzer.ir.TreeWalk;
import dev.eoslint.analyzer.symbols.TypeSymbol;
import java.util.List;
import java.util.function.Predicate;

/**
 * Tells expressions that choose among values of which flags tell which one it is: booleans, {@code
 * null} and constants of enums.
 *
 * @param type the type whose code it is
 * @param isVariable whether a name is that of a local variable
 */
record ConstantChoices(TypeSymbol type, Predicate<String> isVariable) {

  /** Returns whether each value that {@code choice} chooses is one that flags tell. */
  boolean areIn(Expression.Conditional choice) {
    return isTold(choice.whenTrue()) && isTold(choice.whenFalse());
  }

  /** Returns whether each value that {@code choice} chooses is one that flags tell. */
  boolean areIn(Expression.Switch choice) {
    return choice.cases().stream()
        .allMatch(each -> yields(each.body()).stream().allMatch(this::isTold));
  }

  private static List<Expression> yields(List<Statement> body) {
    return body.stream()
        .flatMap(code -> TreeWalk.find(Statement.Yield.class, code))
        .map(Statement.Yield::value)
        .toList();
  }

  private boolean isTold(Expression value) {
    boolean literal =
        value instanceof Expression.Literal each
            && (each.kind() == Expression.LiteralKind.BOOLEAN
                || each.kind() == Expression.LiteralKind.NULL);
    return literal || ConstantNames.named(value, type, isVariable).isPresent();
  }
}
