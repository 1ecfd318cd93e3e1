package dev.eoslint.analyzer.engine.query;

import dev.eoslint.analyzer.ir.Expression;
import dev.eoslint.analyzer.ir.Statement;
import dev.eoslint.analyzer.ir.TreeWalk;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.symbols.TypeSymbol;
import dev.eoslint.analyzer.symbols.TypedExpression;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * The variables that code may change: those that it assigns or calls a method on, also in the
 * methods of its class. {@code attempt++} and log calls do not count, because a loop goes on after
 * them.
 */
public final class ChangedVariables {
  private final List<TypedExpression> variables = new ArrayList<>();
  private final Set<Site> followed = new HashSet<>();

  private ChangedVariables() {}

  /** Returns their names, by which conditions are matched with them. */
  public static Set<String> in(Statement code, TypeSymbol type) {
    return usesIn(code, type).stream()
        .flatMap(use -> use.expression().lastName().stream())
        .collect(Collectors.toCollection(TreeSet::new));
  }

  /** Returns the places that name them. */
  public static List<TypedExpression> usesIn(Statement code, TypeSymbol type) {
    ChangedVariables found = new ChangedVariables();
    found.visit(code, type);
    return found.variables;
  }

  private void visit(Statement code, TypeSymbol type) {
    if (followed.add(code.site())) {
      TreeWalk.find(Expression.class, code).forEach(part -> visit(part, type));
    }
  }

  private void visit(Expression code, TypeSymbol type) {
    TypedExpression typed = new TypedExpression(code, type);
    if (code instanceof Expression.Assignment assignment) {
      variables.add(typed.part(assignment.target()));
      root(assignment.target()).map(typed::part).ifPresent(variables::add);
    } else if (code instanceof Expression.Call call && CallStack.isOnSelf(call)) {
      typed
          .ownCallees()
          .forEach(
              method -> method.declaration().body().ifPresent(body -> visit(body, method.owner())));
    } else if (code instanceof Expression.Call call
        && !Reporting.isReport(call.name())
        && !call.name().equals("sleep")) {
      call.scope().flatMap(ChangedVariables::root).map(typed::part).ifPresent(variables::add);
      call.scope()
          .flatMap(scope -> Indirections.fieldOfGetter(scope, type))
          .ifPresent(variables::add);
    }
  }

  /** Returns {@code a} for {@code a.b().c[0]}. */
  private static Optional<Expression> root(Expression code) {
    if (code.variableName().isPresent()) {
      return Optional.of(code);
    } else if (code instanceof Expression.Select select) {
      return root(select.scope());
    } else if (code instanceof Expression.ArrayAccess access) {
      return root(access.array());
    }
    return code instanceof Expression.Call call
        ? call.scope().flatMap(ChangedVariables::root)
        : Optional.empty();
  }
}
