package dev.eoslint.analyzer.dialect.reactorkafka;

import dev.eoslint.analyzer.dialect.delivery.InertCode;
import dev.eoslint.analyzer.dialect.reactor.Publisher;
import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.state.HeapObject.Closure;
import dev.eoslint.analyzer.engine.state.State;
import dev.eoslint.analyzer.facts.ReactiveChain.Handler.Kind;
import dev.eoslint.analyzer.facts.TracedStep;
import dev.eoslint.analyzer.ir.Expression;
import dev.eoslint.analyzer.ir.Statement;
import dev.eoslint.analyzer.knowledge.names.LibraryName;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.symbols.TypeSymbol;
import dev.eoslint.analyzer.symbols.TypedExpression;
import java.util.List;
import java.util.Optional;

/**
 * An operator that sees the failure of a record while the receiver goes on.
 *
 * @param chain the operator with the chain before it
 * @param function its function, or else the operator
 */
record ErrorHandler(String operator, ChainWork chain, Site function, Kind kind) {

  static ErrorHandler of(Publisher operator, ChainWork chain, State state) {
    int last = operator.arguments().size() - 1;
    return new ErrorHandler(
        operator.operator(), chain, operator.functionSite(last, state), kindOf(operator, state));
  }

  private static Kind kindOf(Publisher operator, State state) {
    Optional<Closure> function =
        operator.lastArgument().flatMap(code -> state.object(code, Closure.class));
    boolean inert = function.filter(ErrorHandler::isInert).isPresent();
    return switch (operator.kind()) {
      case RETRY -> Kind.RETRIES;
      case MAP_ERROR, FINALLY, ON_TERMINATE, AFTER_TERMINATE -> Kind.PASSES;
      case ON_ERROR -> inert ? Kind.PASSES : Kind.HANDLES;
      case RESUME_EMPTY -> operator.arguments().isEmpty() ? Kind.SWALLOWS : Kind.HANDLES;
      case RESUME, CONTINUE -> inert && takesAnyFailure(operator) ? Kind.SWALLOWS : Kind.HANDLES;
      default -> Kind.HANDLES;
    };
  }

  /** A narrower exception usually means a record that can never succeed. */
  private static boolean takesAnyFailure(Publisher operator) {
    return operator.arguments().size() == 1
        || operator
            .argument(0)
            .flatMap(AbstractValue::text)
            .filter(LibraryName.CATCH_ALL_TYPE::matches)
            .isPresent();
  }

  private static boolean isInert(Closure function) {
    if (!(function.code() instanceof Expression.Lambda lambda)) {
      return false;
    }
    if (lambda.body() instanceof Statement.ExpressionStatement only) {
      return isInert(only.expression(), lambda, function.in());
    }
    List<Statement> statements =
        lambda.body() instanceof Statement.Block block
            ? block.statements()
            : List.of(lambda.body());
    return statements.stream()
        .allMatch(statement ->
            (statement instanceof Statement.Return exit && exit.value().isPresent())
                ? isInert(exit.value().get(), lambda, function.in())
                : InertCode.is(statement, function.in()));
  }

  /** A result made from the exception, or a constant, may tell a later operator of the failure. */
  private static boolean isInert(Expression result, Expression.Lambda lambda, TypeSymbol owner) {
    if (!(result instanceof Expression.Call call)) {
      return false;
    } else if (call.name().equals("just") && call.arguments().size() == 1) {
      return call.arguments().get(0) instanceof Expression.Name name
          && Character.isLowerCase(name.identifier().charAt(0))
          && lambda.parameters().stream()
              .noneMatch(parameter -> new TypedExpression(name, owner).names(parameter));
    }
    return call.name().equals("empty")
        || InertCode.is(new Statement.ExpressionStatement(call.site(), call), owner);
  }

  /** Returns whether the failure of {@code step} reaches it. */
  boolean covers(TracedStep step) {
    return chain.contains(step);
  }
}
