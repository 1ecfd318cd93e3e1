package dev.eoslint.analyzer.engine.query;

import dev.eoslint.analyzer.engine.domain.ScalarType;
import dev.eoslint.analyzer.ir.Annotation;
import dev.eoslint.analyzer.ir.Expression;
import dev.eoslint.analyzer.ir.Statement;
import dev.eoslint.analyzer.ir.TreeWalk;
import dev.eoslint.analyzer.ir.Variable;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.symbols.LocalSymbol;
import dev.eoslint.analyzer.symbols.TypeSymbol.FieldSymbol;
import dev.eoslint.analyzer.symbols.TypedExpression;
import dev.eoslint.analyzer.symbols.VariableSymbol;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Recognizes loop variables and fields that only count in constant steps, like {@code i} in {@code
 * for (int i = 0; i < n; i++)}. They take the same values in every process, so they do not make an
 * id unique among instances.
 */
final class Counters {
  /** The annotations of classes whose fields are set by code that is not written out. */
  private static final Set<String> BOUND = Set.of("Entity", "Document", "Data", "Setter");

  private Counters() {}

  /**
   * Returns whether {@code loop} runs through the values of {@code variable}. A loop that searches,
   * as in {@code while (!lock.tryAcquire(slot)) slot++}, stops at another value in each instance.
   */
  static boolean counts(Statement.Loop loop, LocalSymbol variable) {
    List<Expression> repeated =
        variable.assignments().stream()
            .map(TypedExpression::expression)
            .filter(each ->
                loop.site().contains(each.site())
                    && loop.initialisers().stream()
                        .noneMatch(start -> start.site().contains(each.site())))
            .toList();
    return areSteps(repeated, variable) && !searches(loop, variable);
  }

  /** Returns whether {@code field} starts at a constant and is only stepped. */
  static boolean isCounter(FieldSymbol field) {
    Variable declared = field.declaration();
    return ScalarType.of(declared.type().simpleName()).isNumeric()
        && !declared.isFinal()
        && (declared.isStatic() || declared.modifiers().contains("private"))
        && declared.annotations().isEmpty()
        && field.owner().declaration().annotations().stream()
            .map(Annotation::simpleName)
            .noneMatch(BOUND::contains)
        && declared.initialiser().stream().allMatch(Expression.Literal.class::isInstance)
        && areSteps(field.assignments().stream().map(TypedExpression::expression).toList(), field);
  }

  private static boolean areSteps(List<Expression> changes, VariableSymbol variable) {
    return !changes.isEmpty() && changes.stream().allMatch(each -> isStep(each, variable));
  }

  private static boolean isStep(Expression change, VariableSymbol variable) {
    if (!(change instanceof Expression.Assignment assignment)) {
      return true;
    }
    return assignment.operator().equals("=")
        ? assignment.value() instanceof Expression.Binary sum
            && new TypedExpression(sum.left(), variable.owner()).names(variable.declaration())
            && sum.right() instanceof Expression.Literal
        : assignment.value() instanceof Expression.Literal;
  }

  private static boolean searches(Statement.Loop loop, LocalSymbol variable) {
    Stream<Expression> asked =
        Stream.concat(
            TreeWalk.find(Statement.If.class, loop.body()).map(Statement.If::condition),
            loop.condition().stream()
                .flatMap(test -> Syntax.partsOf(test).stream())
                .filter(part ->
                    part instanceof Expression.Call || part instanceof Expression.ArrayAccess));
    return asked.anyMatch(test -> variable.uses().anyMatch(use -> test.site().contains(use.site())))
        || isLeftEarly(loop);
  }

  /** A jump in a task or an inner loop does not leave this loop. */
  private static boolean isLeftEarly(Statement.Loop loop) {
    Predicate<Site> inTask = Syntax.inFunctionOf(loop.body());
    List<Site> inner =
        TreeWalk.find(Statement.Loop.class, loop.body()).map(Statement::site).toList();
    return TreeWalk.find(Statement.class, loop.body())
        .filter(each ->
            each instanceof Statement.Return
                || (each instanceof Statement.Break
                    && inner.stream().noneMatch(other -> other.contains(each.site()))))
        .anyMatch(jump -> !inTask.test(jump.site()));
  }
}
