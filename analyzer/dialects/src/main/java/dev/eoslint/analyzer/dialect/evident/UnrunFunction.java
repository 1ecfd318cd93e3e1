package dev.eoslint.analyzer.dialect.evident;

import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.interpreter.FunctionRoots;
import dev.eoslint.analyzer.engine.interpreter.Interpreter;
import dev.eoslint.analyzer.engine.query.Syntax;
import dev.eoslint.analyzer.engine.spi.Engine;
import dev.eoslint.analyzer.facts.FactCollector;
import dev.eoslint.analyzer.ir.Expression;
import dev.eoslint.analyzer.ir.Statement;
import dev.eoslint.analyzer.ir.TreeWalk;
import dev.eoslint.analyzer.ir.Variable;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.symbols.MethodSymbol;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;

/**
 * A lambda with a transaction in it, which nothing may be seen to call: the {@code
 * ApplicationRunner} that a bean method returns, or a callback in a handler that no known failure
 * leads to.
 */
final class UnrunFunction {
  private final Expression.Lambda lambda;
  private final MethodSymbol method;
  private boolean made;
  private boolean entered;

  private UnrunFunction(Expression.Lambda lambda, MethodSymbol method) {
    this.lambda = lambda;
    this.method = method;
    this.made = Syntax.failedBefore(lambda.site(), method).findAny().isPresent();
  }

  /** Returns the outermost lambda around the begin of a span. */
  static Optional<UnrunFunction> around(Span span) {
    return span.method()
        .find(Expression.Lambda.class)
        .filter(lambda -> lambda.site().contains(span.opener()))
        .findFirst()
        .map(lambda -> new UnrunFunction(lambda, span.method()));
  }

  /** Takes what runs an action whenever the statement at a site starts. */
  void watch(BiConsumer<Site, Runnable> onStart) {
    method
        .find(Statement.class)
        .map(Statement::site)
        .filter(site -> site.contains(lambda.site()))
        .reduce((outer, inner) -> inner)
        .ifPresent(site -> onStart.accept(site, () -> made = true));
    TreeWalk.find(Statement.class, lambda.body())
        .forEach(each -> onStart.accept(each.site(), () -> entered = true));
  }

  /** One that a condition keeps from being made stays as it is. */
  void runIfMissed(Interpreter interpreter, FactCollector facts) {
    if (entered || !made || !interpreter.enteredMethods().contains(method)) {
      return;
    }
    List<Variable> locals =
        method
            .find(Variable.class)
            .filter(local -> local.site().compareTo(lambda.site()) < 0)
            .toList();
    facts.startExecution(Optional.empty());
    new FunctionRoots(interpreter)
        .run(
            method,
            List.of(),
            (state, engine) ->
                engine.run(
                    FunctionRoots.closure(lambda, method, locals, state, engine),
                    Collections.nCopies(lambda.parameters().size(), AbstractValue.opaque()),
                    state,
                    FunctionRoots.frameIn(method.owner(), Optional.of(method), List.of()),
                    Engine.Timing.IN_PLACE));
  }
}
