package dev.eoslint.analyzer.pipeline.suspect;

import dev.eoslint.analyzer.dialect.delivery.InertCode;
import dev.eoslint.analyzer.engine.exception.Failures;
import dev.eoslint.analyzer.engine.query.CallStack;
import dev.eoslint.analyzer.engine.query.Syntax;
import dev.eoslint.analyzer.facts.Operation;
import dev.eoslint.analyzer.facts.TracedStep;
import dev.eoslint.analyzer.ir.Expression;
import dev.eoslint.analyzer.ir.Statement;
import dev.eoslint.analyzer.ir.TypeName;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.symbols.MethodSymbol;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Finds the {@code catch} that swallows a failure in a reactive chain, whose functions the suspect
 * pass does not walk.
 */
final class ChainCatches {

  private static final Map<Operation, Set<String>> OUTAGES =
      Map.of(
          Operation.Basic.DATABASE_WRITE,
              Set.of("DataAccessException", "SQLException", "PersistenceException"),
          Operation.Basic.OTHER_EFFECT,
              Set.of(
                  "RestClientException",
                  "ResourceAccessException",
                  "WebClientException",
                  "FeignException",
                  "MailException"));
  private static final Set<String> FAILED_SEND =
      Set.of("KafkaException", "ExecutionException", "CompletionException");

  private ChainCatches() {}

  /** Returns the {@code catch} that ends the failure of {@code step} and only logs it. */
  static Optional<Site> swallowing(TracedStep step) {
    for (CallStack.Enclosing level : CallStack.around(step.site(), step.frame())) {
      if (level.statement() instanceof Statement.Try attempt
          && attempt.body().site().contains(level.call())) {
        Optional<Statement.Catch> handler =
            handlerOf(step, attempt).filter(found -> !rethrows(found, level.method()));
        if (handler.isPresent()) {
          return handler
              .filter(
                  found ->
                      InertCode.is(found.body(), level.method().owner())
                          && (!signalsSuccess(attempt)
                              || found.body().statements().stream()
                                  .anyMatch(InertCode::returnsAcknowledgment)))
              .map(Statement.Catch::site);
        }
      }
    }
    return Optional.empty();
  }

  private static Optional<Statement.Catch> handlerOf(TracedStep step, Statement.Try attempt) {
    Set<String> outages = OUTAGES.getOrDefault(step.operation(), FAILED_SEND);
    return attempt.handlers().stream()
        .filter(
            handler ->
                handler.types().stream()
                    .map(TypeName::simpleName)
                    .anyMatch(type -> Failures.isAny(type) || outages.contains(type)))
        .findFirst();
  }

  private static boolean rethrows(Statement.Catch handler, MethodSymbol method) {
    return handler.body().statements().stream()
        .dropWhile(
            statement ->
                InertCode.is(statement, method.owner()) || passesOnlyException(statement, handler))
        .findFirst()
        .filter(Statement.Throw.class::isInstance)
        .isPresent();
  }

  /** A call that gets nothing but constants and the exception cannot keep the record. */
  private static boolean passesOnlyException(Statement statement, Statement.Catch handler) {
    if (!(statement instanceof Statement.ExpressionStatement only
        && only.expression() instanceof Expression.Call call)) {
      return false;
    }
    return call.arguments().stream()
        .flatMap(argument -> Syntax.partsOf(argument).stream())
        .flatMap(part -> part.simpleName().stream())
        .filter(name -> !Character.isUpperCase(name.charAt(0)))
        .distinct()
        .toList()
        .equals(List.of(handler.variable()));
  }

  /**
   * Code after the {@code try} can retry or fall back if success ends in a jump or sets a variable
   * that outlives the block.
   */
  private static boolean signalsSuccess(Statement.Try attempt) {
    List<Statement> body = attempt.body().statements();
    Statement last = body.get(body.size() - 1);
    return last instanceof Statement.Return
        || last instanceof Statement.Break
        || last instanceof Statement.Continue
        || body.stream().anyMatch(statement -> setsFlag(statement, statement.equals(last)));
  }

  private static boolean setsFlag(Statement statement, boolean last) {
    return statement instanceof Statement.ExpressionStatement only
        && only.expression() instanceof Expression.Assignment assignment
        && (last || assignment.value() instanceof Expression.Literal);
  }
}
