package dev.eoslint.analyzer.dialect.flow;

import dev.eoslint.analyzer.engine.domain.Frame;
import dev.eoslint.analyzer.engine.query.TreeWalk;
import dev.eoslint.analyzer.ir.Expression;
import dev.eoslint.analyzer.ir.Statement;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.symbols.MethodSymbol;
import dev.eoslint.analyzer.symbols.TypeSymbol;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Questions about the source code around an event. */
final class Syntax {

  private static final Set<String> SIZES = Set.of("isEmpty", "size", "count");

  private Syntax() {}

  /** The calls of a chain all start at its first receiver. */
  static boolean startTogether(Site one, Site other) {
    return one.startLine() == other.startLine()
        && one.startColumn() == other.startColumn()
        && one.file().equals(other.file());
  }

  /** Returns the innermost running method that holds {@code site}. */
  static Optional<MethodSymbol> methodAround(Site site, Frame frame) {
    return frame.entered().stream()
        .filter(method -> method.declaration().site().contains(site))
        .reduce((outer, inner) -> inner);
  }

  /** Returns the expressions that hold {@code site}, outermost first. */
  static List<Expression> expressionsAround(Site site, Frame frame) {
    return methodAround(site, frame).or(() -> declaredAround(site, frame.type())).stream()
        .flatMap(method -> method.declaration().body().stream())
        .flatMap(body -> expressionsIn(body).stream())
        .filter(expression -> expression.site().contains(site))
        .toList();
  }

  /** Returns the method of {@code type} that holds {@code site}, whether or not it is running. */
  static Optional<MethodSymbol> declaredAround(Site site, TypeSymbol type) {
    return type.declaration().methods().stream()
        .filter(method -> method.site().contains(site))
        .map(method -> new MethodSymbol(type, method))
        .findFirst();
  }

  static List<Expression> expressionsIn(Statement code) {
    List<Expression> found = new ArrayList<>();
    new TreeWalk(found::add).visit(code);
    return found;
  }

  static List<Expression> partsOf(Expression code) {
    List<Expression> found = new ArrayList<>();
    new TreeWalk(found::add).visit(code);
    return found;
  }

  /** Returns the name in {@code total} or {@code this.total}. */
  static Optional<String> variableName(Expression code) {
    if (code instanceof Expression.Select select && select.scope() instanceof Expression.This) {
      return Optional.of(select.name());
    }
    return code instanceof Expression.Name name ? Optional.of(name.identifier()) : Optional.empty();
  }

  static boolean names(Expression code, String variable) {
    return variableName(code).filter(variable::equals).isPresent();
  }

  static List<Statement> statementsIn(Statement code) {
    List<Statement> found = new ArrayList<>();
    new TreeWalk(found::add, expression -> {}).visit(code);
    return found;
  }

  /** Returns whether a condition only asks if there is anything, as {@code !offsets.isEmpty()}. */
  static boolean asksForEmptiness(Expression condition) {
    if (condition instanceof Expression.Unary unary) {
      return asksForEmptiness(unary.operand());
    } else if (condition instanceof Expression.Binary binary) {
      return Set.of("&&", "||").contains(binary.operator())
          ? asksForEmptiness(binary.left()) && asksForEmptiness(binary.right())
          : binary.right() instanceof Expression.Literal literal
              && ((literal.kind() == Expression.LiteralKind.NULL
                      && binary.left() instanceof Expression.Name)
                  || (literal.text().equals("0") && asksForEmptiness(binary.left())));
    }
    return condition instanceof Expression.Call call && SIZES.contains(call.name());
  }

  /** Returns whether every path through {@code code} throws or ends the process. */
  static boolean alwaysThrows(Statement code) {
    return endsByThrowing(code)
        && statementsIn(code).stream()
            .noneMatch(
                each ->
                    each instanceof Statement.Return
                        || each instanceof Statement.Continue
                        || each instanceof Statement.Break);
  }

  private static boolean endsByThrowing(Statement code) {
    if (code instanceof Statement.Block block) {
      return block.statements().stream().anyMatch(Syntax::endsByThrowing);
    } else if (code instanceof Statement.If choice) {
      return endsByThrowing(choice.whenTrue())
          && choice.whenFalse().filter(Syntax::endsByThrowing).isPresent();
    } else if (code instanceof Statement.ExpressionStatement only) {
      return only.expression() instanceof Expression.Call call
          && Set.of("exit", "halt").contains(call.name());
    }
    return code instanceof Statement.Throw;
  }
}
