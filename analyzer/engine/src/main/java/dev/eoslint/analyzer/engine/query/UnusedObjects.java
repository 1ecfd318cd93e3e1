package dev.eoslint.analyzer.engine.query;

import dev.eoslint.analyzer.engine.domain.Frame;
import dev.eoslint.analyzer.ir.Expression;
import dev.eoslint.analyzer.ir.Method;
import dev.eoslint.analyzer.ir.TreeWalk;
import dev.eoslint.analyzer.ir.Variable;
import dev.eoslint.analyzer.knowledge.names.Guess;
import dev.eoslint.analyzer.model.Site;
import java.util.List;
import java.util.stream.Stream;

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
    return frame.method().filter(it -> isOnlyConfigured(creation, it.declaration())).isPresent();
  }

  private static boolean isOnlyConfigured(Site creation, Method method) {
    List<Expression> expressions = TreeWalk.find(Expression.class, method).toList();
    return TreeWalk.find(Variable.class, method)
        .filter(
            variable ->
                variable.initialiser().filter(value -> value.site().equals(creation)).isPresent())
        .map(Variable::name)
        .anyMatch(
            name ->
                count(name, expressions.stream())
                    == count(name, expressions.stream().flatMap(UnusedObjects::receiverOfSetter)));
  }

  private static Stream<Expression> receiverOfSetter(Expression expression) {
    return expression instanceof Expression.Call call && Guess.PLAIN_SETTER.matches(call.name())
        ? call.scope().stream()
        : Stream.empty();
  }

  private static long count(String variable, Stream<Expression> expressions) {
    return expressions.filter(each -> each.isName(variable)).count();
  }
}
