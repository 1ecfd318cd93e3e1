package dev.eoslint.analyzer.dialect.inject;

import dev.eoslint.analyzer.engine.query.Syntax;
import dev.eoslint.analyzer.engine.spi.Invocation;
import dev.eoslint.analyzer.ir.Expression;
import dev.eoslint.analyzer.ir.TreeWalk;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** Recognises constants of libraries, whose values the sources do not show, by their names. */
public final class ConstantNames {
  private ConstantNames() {}

  /** Returns whether an argument of {@code call} is written as a name with one of these endings. */
  public static boolean areGivenTo(Invocation call, String... endings) {
    List<Expression> inside = new ArrayList<>();
    TreeWalk walk = new TreeWalk(inside::add);
    Syntax.methodAround(call.site(), call.frame())
        .flatMap(method -> method.declaration().body())
        .ifPresent(walk::visit);
    return inside.stream()
        .filter(each -> call.site().contains(each.site()))
        .map(ConstantNames::of)
        .anyMatch(name -> Arrays.stream(endings).anyMatch(name::endsWith));
  }

  /** Returns the last name or the literal that {@code expression} is, or else the empty text. */
  public static String of(Expression expression) {
    if (expression instanceof Expression.Select select) {
      return select.name();
    } else if (expression instanceof Expression.Literal literal) {
      return literal.text();
    }
    return expression instanceof Expression.Name name ? name.identifier() : "";
  }
}
