package dev.eoslint.analyzer.dialect.inject;

import dev.eoslint.analyzer.engine.query.Syntax;
import dev.eoslint.analyzer.engine.spi.Invocation;
import dev.eoslint.analyzer.ir.Expression;
import java.util.Arrays;

/** Recognises constants of libraries, whose values the sources do not show, by their names. */
public final class ConstantNames {
  private ConstantNames() {}

  /** Returns whether an argument of {@code call} is written as a name with one of these endings. */
  public static boolean areGivenTo(Invocation call, String... endings) {
    return Syntax.methodAround(call.site(), call.frame()).stream()
        .flatMap(method -> method.find(Expression.class))
        .filter(each -> call.site().contains(each.site()))
        .map(ConstantNames::of)
        .anyMatch(name -> Arrays.stream(endings).anyMatch(name::endsWith));
  }

  /** Returns the last name or the literal that {@code expression} is, or else the empty text. */
  public static String of(Expression expression) {
    return expression instanceof Expression.Literal literal
        ? literal.text()
        : expression.lastName().orElse("");
  }
}
