package dev.eoslint.analyzer.dialect.effect.call;

import dev.eoslint.analyzer.engine.spi.Invocation;
import dev.eoslint.analyzer.ir.Expression;
import dev.eoslint.analyzer.ir.Statement;
import dev.eoslint.analyzer.ir.TreeWalk;
import dev.eoslint.analyzer.knowledge.names.LibraryName;
import dev.eoslint.analyzer.model.Site;

/** Tells the calls whose answer nothing uses, and which can so only be made for their effect. */
public final class DroppedResults {

  private DroppedResults() {}

  /**
   * Returns whether {@code call} is a statement of its own. The body of a lambda may be a result.
   */
  public static boolean includes(Invocation call) {
    return call.frame().method().flatMap(method -> method.declaration().body()).stream()
        .anyMatch(body ->
            TreeWalk.find(Statement.class, body).anyMatch(it -> isOnly(call.site(), it))
                && TreeWalk.find(Expression.Lambda.class, body)
                    .noneMatch(lambda -> isOnly(call.site(), lambda.body())));
  }

  private static boolean isOnly(Site call, Statement statement) {
    return statement instanceof Statement.ExpressionStatement alone
        && endsWith(call, alone.expression());
  }

  private static boolean endsWith(Site call, Expression chain) {
    return chain instanceof Expression.Call last
        && (last.site().equals(call)
            ? last.arguments().stream().noneMatch(it -> it.isFunction())
            : LibraryName.REQUEST_FINISHING_METHOD.matches(last.name())
                && last.arguments().isEmpty()
                && last.scope().filter(scope -> endsWith(call, scope)).isPresent());
  }
}
