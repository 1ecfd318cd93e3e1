package dev.eoslint.analyzer.engine.query;

import dev.eoslint.analyzer.ir.Expression;
import dev.eoslint.analyzer.ir.Statement;
import dev.eoslint.analyzer.ir.TreeWalk;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.symbols.TypeSymbol;
import dev.eoslint.analyzer.symbols.TypedExpression;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * The variables that code may change: those that it assigns or calls a method on, also in the
 * methods of its class. {@code attempt++} and log calls do not count, because a loop goes on after
 * them.
 */
public final class ChangedVariables {
  private final Set<String> variables = new TreeSet<>();
  private final Set<Site> followed = new HashSet<>();

  private ChangedVariables() {}

  public static Set<String> in(Statement code, TypeSymbol type) {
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
    if (code instanceof Expression.Assignment assignment) {
      assignment.target().lastName().ifPresent(variables::add);
      root(assignment.target()).ifPresent(variables::add);
    } else if (code instanceof Expression.Call call && CallStack.isOnSelf(call)) {
      new TypedExpression(call, type)
          .ownCallees()
          .forEach(
              method -> method.declaration().body().ifPresent(body -> visit(body, method.owner())));
    } else if (code instanceof Expression.Call call
        && !Reporting.isReport(call.name())
        && !call.name().equals("sleep")) {
      call.scope().flatMap(ChangedVariables::root).ifPresent(variables::add);
      call.scope()
          .flatMap(scope -> Indirections.fieldOfGetter(scope, type))
          .ifPresent(variables::add);
    }
  }

  /** Returns {@code a} for {@code a.b().c[0]}. */
  private static Optional<String> root(Expression code) {
    if (code.variableName().isPresent()) {
      return code.variableName();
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
