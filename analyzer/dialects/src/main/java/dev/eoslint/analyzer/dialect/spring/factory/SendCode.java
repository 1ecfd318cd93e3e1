package dev.eoslint.analyzer.dialect.spring.factory;

import dev.eoslint.analyzer.ir.Expression;
import dev.eoslint.analyzer.ir.Statement;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.symbols.MethodSymbol;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Writes the code that replaces a template's send, in the names of that call.
 *
 * @param send the name and arguments of the call
 * @param isStatement whether the result of the call is unused
 */
record SendCode(String template, String send, boolean isStatement) {
  private static final int MAX_ARGUMENTS_LENGTH = 30;

  /** Reads the send at {@code site}, with blanks for all but short lists of plain names. */
  static Optional<SendCode> at(Site site, MethodSymbol method) {
    return method
        .find(Expression.Call.class)
        .filter(call -> call.site().equals(site))
        .findFirst()
        .map(
            call ->
                new SendCode(
                    call.scope().flatMap(Expression::simpleName).orElse("<template>"),
                    "%s(%s)".formatted(call.name(), argumentsOf(call)),
                    method
                        .find(Statement.ExpressionStatement.class)
                        .anyMatch(statement -> statement.expression().equals(call))));
  }

  private static String argumentsOf(Expression.Call call) {
    String names =
        call.arguments().stream()
            .flatMap(each -> each.simpleName().stream())
            .collect(Collectors.joining(", "));
    return call.arguments().stream().allMatch(Expression.Name.class::isInstance)
            && names.length() <= MAX_ARGUMENTS_LENGTH
        ? names
        : call.arguments().stream().anyMatch(Expression.Call.class::isInstance)
            ? "<arguments, computed outside the lambda>"
            : "<arguments>";
  }

  /** Returns the send in a transaction of its own. */
  String inOwnTransaction() {
    return "%s.executeInTransaction(ops -> ops.%s)%s"
        .formatted(template, send, isStatement ? ";" : "");
  }

  /** Returns a send that joins its caller's transaction, and begins one if there is none. */
  String inAnyTransaction() {
    String form =
        isStatement
            ? """
              if (%s.inTransaction()) {
                %s.%s;
              } else {
                %s
              }"""
            : """
              (%s.inTransaction()
                  ? %s.%s
                  : %s)""";
    return form.formatted(template, template, send, inOwnTransaction());
  }
}
