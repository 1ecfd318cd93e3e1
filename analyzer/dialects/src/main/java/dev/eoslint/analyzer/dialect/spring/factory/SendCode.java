package dev.eoslint.analyzer.dialect.spring.factory;

import dev.eoslint.analyzer.engine.query.Syntax;
import dev.eoslint.analyzer.ir.Expression;
import dev.eoslint.analyzer.ir.Statement;
import dev.eoslint.analyzer.model.CandidateFix;
import dev.eoslint.analyzer.model.FreeNames;
import dev.eoslint.analyzer.model.Precondition;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.symbols.MethodSymbol;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** Writes the code that replaces a template's send, in the names of that call. */
record SendCode(Expression.Call call, MethodSymbol method) {
  private static final int MAX_ARGUMENTS_LENGTH = 30;

  /** Reads the send at {@code site}. */
  static Optional<SendCode> at(Site site, MethodSymbol method) {
    return method
        .find(Expression.Call.class)
        .filter(call -> call.site().equals(site))
        .findFirst()
        .map(call -> new SendCode(call, method));
  }

  /** Returns the fix that gives the send a transaction of its own. */
  CandidateFix inOwnTransaction(String text) {
    return CandidateFix.inJava(text, wrapped(), List.of());
  }

  /** Returns the fix that joins the caller's transaction, and begins one if there is none. */
  CandidateFix inAnyTransaction(String text) {
    String form =
        isStatement()
            ? """
            if (%s.inTransaction()) {
              %s.%s;
            } else {
              %s
            }\
            """
            : """
            (%s.inTransaction()
                ? %s.%s
                : %s)\
            """;
    return CandidateFix.inJava(
        text,
        form.formatted(template(), template(), send(), wrapped()),
        List.of(Precondition.SEND_CAN_BE_CONDITIONAL.holdsIf(!isBodyOfLambda())));
  }

  private String wrapped() {
    String operations = FreeNames.choose(this::isTaken, "ops");
    return "%s.executeInTransaction(%s -> %s.%s)%s"
        .formatted(template(), operations, operations, send(), isStatement() ? ";" : "");
  }

  private boolean isTaken(String name) {
    return method.locals().stream().anyMatch(local -> local.declaration().name().equals(name))
        || method.owner().declaration().field(name).isPresent();
  }

  private String template() {
    return call.scope().flatMap(Expression::simpleName).orElse("<template>");
  }

  private String send() {
    return "%s(%s)".formatted(call.name(), arguments());
  }

  /**
   * Returns a short list of plain names as it is, and else a blank. A lambda can neither throw a
   * checked exception nor use a variable that is assigned again.
   */
  private String arguments() {
    List<Expression> all = call.arguments();
    if (all.stream()
        .flatMap(each -> Syntax.partsOf(each).stream())
        .anyMatch(part -> part instanceof Expression.Call || isAssignedAgain(part))) {
      return "<arguments, computed outside the lambda>";
    }
    String names =
        all.stream().flatMap(each -> each.simpleName().stream()).collect(Collectors.joining(", "));
    return all.stream().allMatch(Expression.Name.class::isInstance)
            && names.length() <= MAX_ARGUMENTS_LENGTH
        ? names
        : "<arguments>";
  }

  private boolean isAssignedAgain(Expression code) {
    return method.part(code).local().stream()
        .anyMatch(local -> !local.assignments().found().isEmpty());
  }

  private boolean isStatement() {
    return !isBodyOfLambda()
        && method
            .find(Statement.ExpressionStatement.class)
            .anyMatch(statement -> statement.expression().equals(call));
  }

  private boolean isBodyOfLambda() {
    return method
        .find(Expression.Lambda.class)
        .anyMatch(lambda -> lambda.body().site().equals(call.site()));
  }
}
