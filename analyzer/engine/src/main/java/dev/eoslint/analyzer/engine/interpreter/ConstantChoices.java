package dev.eoslint.analyzer.engine.interpreter;

import dev.eoslint.analyzer.ir.Expression;
import dev.eoslint.analyzer.ir.Statement;
import dev.eoslint.analyzer.ir.TreeWalk;
import dev.eoslint.analyzer.symbols.TypeSymbol;
import java.util.List;

/**
 * Recognizes a {@code ?:} or {@code switch} expression that yields only boolean literals, {@code
 * null} or enum constants, such as {@code ok ? Status.DONE : Status.FAILED}. Path conditions can
 * track such a result, so {@link ResultUses} asks for it.
 *
 * @param type the class that contains the expression
 */
record ConstantChoices(TypeSymbol type) {

  /** Returns whether each branch of {@code choice} yields such a constant. */
  boolean areIn(Expression.Conditional choice) {
    return isTold(choice.whenTrue()) && isTold(choice.whenFalse());
  }

  /** Returns whether each branch of {@code choice} yields such a constant. */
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
    return literal || ConstantNames.named(value, type).isPresent();
  }
}
