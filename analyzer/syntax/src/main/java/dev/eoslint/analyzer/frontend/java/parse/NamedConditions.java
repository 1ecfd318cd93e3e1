package dev.eoslint.analyzer.frontend.java.parse;

import dev.eoslint.analyzer.ir.Expression;
import dev.eoslint.analyzer.ir.Statement;
import dev.eoslint.analyzer.ir.TreeWalk;
import dev.eoslint.analyzer.ir.Variable;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Reads {@code boolean done = a && b; if (done) ...} as {@code if (a && b) ...}, if nothing else
 * uses the variable. Thresholds, lazy getters and the interpreter's paths all depend on the form of
 * a condition, and would each have to look through the variable.
 */
final class NamedConditions {
  private NamedConditions() {}

  /** Returns the statements of a block, with each such variable moved into its {@code if}. */
  static List<Statement> inlined(List<Statement> block) {
    if (block.stream().allMatch(statement -> flagOf(statement).isEmpty())) {
      return block;
    }
    Map<String, Long> uses =
        block.stream()
            .flatMap(statement -> TreeWalk.find(Expression.Name.class, statement))
            .flatMap(name -> name.variableName().stream())
            .collect(Collectors.groupingBy(name -> name, Collectors.counting()));
    List<Statement> statements = new ArrayList<>(block);
    // From the end, so that a chain of such variables folds into one test.
    for (int index = statements.size() - 2; index >= 0; index--) {
      Optional<Statement> joined = joined(statements.get(index), statements.get(index + 1), uses);
      if (joined.isPresent()) {
        statements.set(index, joined.get());
        statements.remove(index + 1);
      }
    }
    return List.copyOf(statements);
  }

  private static Optional<Statement> joined(
      Statement first, Statement next, Map<String, Long> uses) {
    if (!(next instanceof Statement.If test)) {
      return Optional.empty();
    }
    return flagOf(first)
        .filter(flag -> uses.getOrDefault(flag.name(), 0L) == 1)
        .flatMap(flag -> withValueOf(flag, test.condition()))
        .map(condition ->
            new Statement.If(
                first.site().through(test.site()), condition, test.whenTrue(), test.whenFalse()));
  }

  /** Returns the test with the value of the flag, if it is that flag or its negation. */
  private static Optional<Expression> withValueOf(Variable flag, Expression test) {
    if (test instanceof Expression.Unary not && not.operator().equals("!")) {
      // As every node, the negation gets a place that holds its parts.
      return withValueOf(flag, not.operand())
          .map(value -> new Expression.Unary(value.site().through(not.site()), "!", value));
    }
    return flag.initialiser().filter(_ -> test.isName(flag.name()));
  }

  private static Optional<Variable> flagOf(Statement statement) {
    return statement instanceof Statement.LocalVariables locals && locals.variables().size() == 1
        ? Optional.of(locals.variables().getFirst())
            .filter(local -> local.type().name().equals("boolean"))
        : Optional.empty();
  }
}
