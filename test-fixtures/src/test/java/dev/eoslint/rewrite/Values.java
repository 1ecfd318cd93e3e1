package dev.eoslint.rewrite;

import com.github.javaparser.ast.body.VariableDeclarator;
import com.github.javaparser.ast.expr.Expression;
import com.github.javaparser.ast.expr.TypePatternExpr;
import com.github.javaparser.ast.stmt.BlockStmt;
import com.github.javaparser.ast.stmt.ExpressionStmt;
import com.github.javaparser.ast.stmt.IfStmt;
import com.github.javaparser.ast.stmt.Statement;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Takes a condition or the value of a variable by a detour. */
final class Values {
  private Values() {}

  static List<Rewrite> all() {
    return List.of(
        new Rewrite(
            "condition in a variable",
            fixture -> Target.in(fixture, Values::isBranch).map(Values::named)),
        new Rewrite(
            "condition in a helper",
            fixture ->
                Target.in(fixture, Values::isBranch)
                    .map(branch -> branch.narrowedTo(conditionOf(branch)))
                    .filter(Target::canBeMethod)
                    .map(condition -> inHelper(condition, "boolean"))),
        new Rewrite(
            "value from a helper",
            fixture ->
                values(
                    fixture,
                    Target::canBeMethod,
                    (value, variable) -> inHelper(value, variable.getTypeAsString()))),
        new Rewrite(
            "value from a Supplier",
            fixture ->
                values(
                    fixture,
                    Target::canBeLambda,
                    (value, variable) ->
                        value
                            .becomes("supplied(() -> " + value.code() + ")")
                            .declare(
                                "private static <V> V supplied(java.util.function.Supplier<V> source) {\nreturn source.get();\n}"))));
  }

  private static boolean isBranch(Statement statement) {
    return statement.getParentNode().orElseThrow() instanceof BlockStmt
        && statement instanceof IfStmt branch
        && branch.getCondition().findAll(TypePatternExpr.class).isEmpty();
  }

  private static Expression conditionOf(Target branch) {
    return ((IfStmt) branch.statement()).getCondition();
  }

  private static Change named(Target branch) {
    Target condition = branch.narrowedTo(conditionOf(branch));
    return condition
        .becomes("stepCondition")
        .insert(
            branch.file(),
            branch.file().start(branch.statement()),
            "boolean stepCondition = " + condition.code() + ";\n");
  }

  private static Change inHelper(Target value, String type) {
    return value
        .becomes("computed" + value.arguments())
        .declare(
            "%s %s {\nreturn %s;\n}"
                .formatted(value.modifiers(), value.signature(type, "computed"), value.code()));
  }

  /** Changes the calls that give a variable with a written type its first value. */
  private static Stream<Change> values(
      Fixture fixture,
      Predicate<Target> precondition,
      BiFunction<Target, VariableDeclarator, Change> change) {
    return Target.in(
            fixture,
            statement ->
                statement instanceof ExpressionStmt simple
                    && simple.getExpression().isVariableDeclarationExpr())
        .flatMap(declaration -> {
          VariableDeclarator variable =
              declaration.statement().findFirst(VariableDeclarator.class).orElseThrow();
          return variable.getInitializer().stream()
              .filter(value -> value.isMethodCallExpr() && Local.canBeNamed(variable.getType()))
              .map(declaration::narrowedTo)
              .filter(precondition)
              .map(value -> change.apply(value, variable));
        });
  }
}
