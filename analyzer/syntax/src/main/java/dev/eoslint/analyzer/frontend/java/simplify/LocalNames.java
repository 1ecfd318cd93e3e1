package dev.eoslint.analyzer.frontend.java.simplify;

import dev.eoslint.analyzer.ir.Expression;
import dev.eoslint.analyzer.ir.Method;
import dev.eoslint.analyzer.ir.Statement;
import dev.eoslint.analyzer.ir.TreeWalk;
import dev.eoslint.analyzer.ir.Variable;
import dev.eoslint.analyzer.model.Site;
import java.util.List;
import java.util.stream.Stream;

/** Finds the uses of a local variable by its name, without resolving symbols. */
final class LocalNames {
  private LocalNames() {}

  static List<Site> usesOf(Variable local, Statement code) {
    return TreeWalk.find(Expression.Name.class, code)
        .filter(name -> name.isName(local.name()))
        .map(Expression::site)
        .toList();
  }

  /**
   * Returns whether its name means {@code local} throughout the method, and only code that a {@link
   * TreeRewrite} reaches uses it.
   */
  static boolean isUnambiguous(Variable local, Statement.Block body, Method method) {
    Site scope =
        TreeWalk.find(Statement.Block.class, body)
            .map(Statement::site)
            .filter(block -> block.contains(local.site()))
            .reduce(body.site(), (outer, inner) -> inner);
    List<Site> classes =
        Stream.concat(
                TreeWalk.find(Expression.Creation.class, body).flatMap(it -> it.body().stream()),
                TreeWalk.find(Statement.LocalType.class, body)
                    .map(Statement.LocalType::declaration))
            .map(type -> type.site())
            .toList();
    return method.parameters().stream().noneMatch(it -> it.name().equals(local.name()))
        && Stream.concat(Stream.of(local.site()), usesOf(local, body).stream())
            .allMatch(use ->
                scope.contains(use)
                    && local.site().compareTo(use) <= 0
                    && classes.stream().noneMatch(type -> type.contains(use)));
  }
}
