package dev.eoslint.analyzer.engine.query;

import dev.eoslint.analyzer.engine.domain.Frame;
import dev.eoslint.analyzer.ir.Expression;
import dev.eoslint.analyzer.knowledge.names.Guess;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.symbols.MethodSymbol;
import java.util.List;
import java.util.Optional;

/**
 * Recognizes an object that is created in a local variable and configured with setters, but never
 * used or passed on, such as a producer factory that is left over. Its settings then have no
 * effect.
 */
public final class UnusedObjects {

  private UnusedObjects() {}

  /**
   * Returns whether the object created at {@code creation} stays in a local variable that only
   * setters are called on.
   */
  public static boolean isOnlyConfigured(Site creation, Frame frame) {
    return frame.method().stream()
        .anyMatch(method ->
            method.locals().stream()
                .filter(local ->
                    local
                        .declaration()
                        .initialiser()
                        .map(Expression::site)
                        .equals(Optional.of(creation)))
                .anyMatch(local -> local.uses().allMatch(receiversOfSetters(method)::contains)));
  }

  private static List<Expression> receiversOfSetters(MethodSymbol method) {
    return method
        .find(Expression.Call.class)
        .filter(call -> Guess.PLAIN_SETTER.matches(call.name()))
        .flatMap(call -> call.scope().stream())
        .toList();
  }
}
