package dev.eoslint.analyzer.frontend.java.simplify;

import dev.eoslint.analyzer.ir.Expression;
import dev.eoslint.analyzer.ir.Statement;
import dev.eoslint.analyzer.ir.TreeWalk;
import dev.eoslint.analyzer.ir.Variable;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * Turns {@code boolean done = a && b; if (done) ...} into {@code if (a && b) ...}, if nothing else
 * uses the variable.
 */
final class NamedConditions {
  private NamedConditions() {}

  static Statement.Block inlined(Statement.Block body) {
    return TreeWalk.find(Variable.class, body).anyMatch(NamedConditions::isBoolean)
        ? new TreeRewrite(NamedConditions::inlinedIn, UnaryOperator.identity()).block(body)
        : body;
  }

  private static Statement inlinedIn(Statement code) {
    if (!(code instanceof Statement.Block block)) {
      return code;
    }
    List<Statement> statements = new ArrayList<>(block.statements());
    // From the end, so that a chain of such variables folds into one test.
    for (int index = statements.size() - 2; index >= 0; index--) {
      Optional<Statement> joined = joined(statements.get(index), statements.get(index + 1), block);
      if (joined.isPresent()) {
        statements.set(index, joined.get());
        statements.remove(index + 1);
      }
    }
    return new Statement.Block(block.site(), List.copyOf(statements));
  }

  private static Optional<Statement> joined(Statement first, Statement next, Statement.Block in) {
    if (!(first instanceof Statement.LocalVariables locals
        && locals.variables().size() == 1
        && next instanceof Statement.If test)) {
      return Optional.empty();
    }
    Variable local = locals.variables().get(0);
    return local
        .initialiser()
        .filter(any -> isBoolean(local) && LocalNames.usesOf(local, in).size() == 1)
        .flatMap(value -> withValue(test.condition(), local, value))
        .map(condition ->
            new Statement.If(
                first.site().through(test.site()), condition, test.whenTrue(), test.whenFalse()));
  }

  /** The negation gets a place that holds its new operand, as every node holds its parts. */
  private static Optional<Expression> withValue(Expression test, Variable local, Expression value) {
    if (test instanceof Expression.Unary not && not.operator().equals("!")) {
      return withValue(not.operand(), local, value)
          .map(operand -> new Expression.Unary(value.site().through(not.site()), "!", operand));
    }
    return Optional.of(value).filter(any -> test.isName(local.name()));
  }

  private static boolean isBoolean(Variable local) {
    return local.type().name().equals("boolean") && local.type().arrayDepth() == 0;
  }
}
