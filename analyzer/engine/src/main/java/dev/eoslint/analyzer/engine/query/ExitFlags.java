package dev.eoslint.analyzer.engine.query;

import dev.eoslint.analyzer.ir.Expression;
import dev.eoslint.analyzer.ir.Expression.Assignment;
import dev.eoslint.analyzer.ir.Statement;
import dev.eoslint.analyzer.ir.Variable;
import dev.eoslint.analyzer.symbols.LocalSymbol;
import dev.eoslint.analyzer.symbols.MethodSymbol;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Finds the local booleans that are always set together with the flag that ends a loop, as in
 * {@code retry = false; stopped = true;}. The join of states loses that correlation, so the
 * interpreter restores it after the loop.
 */
public final class ExitFlags {

  private ExitFlags() {}

  /** Returns the assignments that hold whenever the flag that {@code loop} tests ends it. */
  public static List<Assignment> of(Statement.Loop loop, MethodSymbol method) {
    Optional<Expression> negated =
        loop.condition()
            .flatMap(test ->
                test instanceof Expression.Unary not && not.operator().equals("!")
                    ? Optional.of(not.operand())
                    : Optional.empty());
    boolean goesOn = negated.isEmpty();
    LocalSymbol flag =
        negated
            .or(loop::condition)
            .flatMap(test -> method.part(test).local())
            .filter(local ->
                local.declaration().initialiser().filter(value -> is(value, goesOn)).isPresent())
            .orElse(null);
    if (flag == null) {
      return List.of();
    }
    List<Statement.Block> blocks = method.find(Statement.Block.class).toList();
    List<Variable> neighbors =
        blocks.stream()
            .map(ExitFlags::variablesOf)
            .filter(variables -> variables.contains(flag.declaration()))
            .flatMap(List::stream)
            .toList();
    List<Assignment> ending =
        assignmentsTo(flag).stream().filter(each -> !sets(each, goesOn)).toList();
    return method.locals().stream()
        .filter(local ->
            !ending.isEmpty() && !local.equals(flag) && neighbors.contains(local.declaration()))
        .map(ExitFlags::assignmentsTo)
        .filter(all -> all.stream().allMatch(each -> sets(each, sets(all.get(0), true))))
        .filter(all -> ending.stream().allMatch(end -> isBeside(end, all, blocks)))
        .flatMap(List::stream)
        .toList();
  }

  private static List<Assignment> assignmentsTo(LocalSymbol local) {
    return local.assignments().stream()
        .flatMap(
            each -> each.expression() instanceof Assignment it ? Stream.of(it) : Stream.empty())
        .toList();
  }

  private static boolean isBeside(
      Assignment end, List<Assignment> others, List<Statement.Block> blocks) {
    return blocks.stream()
        .map(ExitFlags::assignmentsOf)
        .anyMatch(block -> block.contains(end) && others.stream().anyMatch(block::contains));
  }

  private static boolean sets(Assignment assignment, boolean value) {
    return assignment.operator().equals("=") && is(assignment.value(), value);
  }

  private static boolean is(Expression expression, boolean value) {
    return expression instanceof Expression.Literal literal
        && literal.text().equals(String.valueOf(value));
  }

  private static List<Variable> variablesOf(Statement.Block block) {
    return block.statements().stream()
        .flatMap(statement -> statement.variables().stream())
        .toList();
  }

  private static List<Assignment> assignmentsOf(Statement.Block block) {
    return block.statements().stream()
        .flatMap(statement ->
            statement instanceof Statement.ExpressionStatement plain
                    && plain.expression() instanceof Assignment assignment
                ? Stream.of(assignment)
                : Stream.empty())
        .toList();
  }
}
