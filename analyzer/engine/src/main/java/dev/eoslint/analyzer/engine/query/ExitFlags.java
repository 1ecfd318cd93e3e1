package dev.eoslint.analyzer.engine.query;

import dev.eoslint.analyzer.ir.Expression;
import dev.eoslint.analyzer.ir.Expression.Assignment;
import dev.eoslint.analyzer.ir.Statement;
import dev.eoslint.analyzer.ir.TreeWalk;
import dev.eoslint.analyzer.ir.Variable;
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

  /**
   * Returns the assignments that hold whenever the flag that {@code loop} tests ends it.
   *
   * @param body the body of the method around the loop
   */
  public static List<Assignment> of(Statement.Loop loop, Statement body) {
    Optional<Expression> negated =
        loop.condition()
            .flatMap(
                test ->
                    test instanceof Expression.Unary not && not.operator().equals("!")
                        ? Optional.of(not.operand())
                        : Optional.empty());
    Optional<String> flag =
        negated
            .or(loop::condition)
            .filter(Expression.Name.class::isInstance)
            .flatMap(Expression::simpleName);
    if (flag.isEmpty()) {
      return List.of();
    }
    boolean goesOn = negated.isEmpty();
    List<Statement.Block> blocks = TreeWalk.find(Statement.Block.class, body).toList();
    List<String> neighbors =
        blocks.stream()
            .filter(block -> block.site().contains(loop.site()))
            .map(ExitFlags::variablesOf)
            .filter(
                variables ->
                    variables.stream()
                        .anyMatch(
                            variable ->
                                variable.name().equals(flag.get())
                                    && variable
                                        .initialiser()
                                        .filter(value -> is(value, goesOn))
                                        .isPresent()))
            .flatMap(variables -> variables.stream().map(Variable::name))
            .toList();
    List<Assignment> all = TreeWalk.find(Assignment.class, body).toList();
    List<Assignment> ending =
        all.stream()
            .filter(each -> each.target().simpleName().equals(flag) && !sets(each, goesOn))
            .toList();
    return all.stream()
        .filter(
            each ->
                each.target() instanceof Expression.Name name
                    && neighbors.contains(name.identifier()))
        .filter(each -> !ending.isEmpty() && !ending.contains(each) && isOnlyValue(each, all))
        .filter(each -> ending.stream().allMatch(end -> accompanies(each, end, blocks)))
        .toList();
  }

  private static boolean accompanies(Assignment one, Assignment end, List<Statement.Block> blocks) {
    return blocks.stream()
        .map(ExitFlags::assignmentsOf)
        .filter(block -> block.contains(end))
        .flatMap(List::stream)
        .anyMatch(other -> haveOneTarget(one, other));
  }

  private static boolean isOnlyValue(Assignment one, List<Assignment> all) {
    boolean value = sets(one, true);
    return all.stream()
        .filter(other -> haveOneTarget(one, other))
        .allMatch(other -> sets(other, value));
  }

  private static boolean haveOneTarget(Assignment one, Assignment other) {
    return one.target().simpleName().equals(other.target().simpleName());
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
        .flatMap(
            statement ->
                statement instanceof Statement.LocalVariables locals
                    ? locals.variables().stream()
                    : Stream.empty())
        .toList();
  }

  private static List<Assignment> assignmentsOf(Statement.Block block) {
    return block.statements().stream()
        .flatMap(
            statement ->
                statement instanceof Statement.ExpressionStatement plain
                        && plain.expression() instanceof Assignment assignment
                    ? Stream.of(assignment)
                    : Stream.empty())
        .toList();
  }
}
