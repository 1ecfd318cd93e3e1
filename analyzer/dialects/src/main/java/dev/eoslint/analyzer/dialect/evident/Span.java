package dev.eoslint.analyzer.dialect.evident;

import dev.eoslint.analyzer.ir.Expression;
import dev.eoslint.analyzer.ir.Statement;
import dev.eoslint.analyzer.ir.TreeWalk;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.symbols.MethodSymbol;
import java.util.List;
import java.util.stream.Stream;

/**
 * The statements of one method or function that run in a Kafka transaction, by their syntax.
 *
 * @param call the begin, or the send that needs a transaction
 * @param opener the statement with that call
 */
record Span(
    Kind kind, Expression.Call call, Site opener, List<Statement> statements, MethodSymbol method) {
  enum Kind {
    /** Each way to them passes a begin, and then no commit or abort. */
    AFTER_BEGIN,
    /** Only some ways pass the begin, or a helper makes it. */
    AFTER_POSSIBLE_BEGIN,
    /** They send or commit, and another method leaves a transaction open. */
    BESIDE_SEND
  }

  ProducerSyntax syntax() {
    return new ProducerSyntax(method.owner());
  }

  /**
   * Returns whether it is the callback of a template, and calls nothing but the operations that it
   * gets.
   */
  boolean onlyUsesTemplate() {
    return call.arguments().stream()
        .anyMatch(argument ->
            argument instanceof Expression.Lambda callback
                && callback.parameters().size() == 1
                && TreeWalk.find(Expression.Call.class, callback.body())
                    .allMatch(each ->
                        each.scope()
                            .filter(scope -> method.part(scope).names(callback.parameters().get(0)))
                            .isPresent()));
  }

  Stream<Expression.Call> sends() {
    return statements.stream()
        .flatMap(each -> TreeWalk.find(Expression.Call.class, each))
        .filter(syntax()::sends);
  }
}
