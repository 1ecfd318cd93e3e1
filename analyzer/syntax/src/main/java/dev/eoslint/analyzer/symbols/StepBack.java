package dev.eoslint.analyzer.symbols;

import dev.eoslint.analyzer.ir.Expression;
import dev.eoslint.analyzer.ir.Statement;
import dev.eoslint.analyzer.ir.TreeWalk;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The one step by which all tracers follow a value back: to an assignment, an argument or a result.
 */
public final class StepBack {
  private StepBack() {}

  /**
   * Returns the values of the variable that an expression names as {@code name} or {@code
   * this.name}.
   */
  public static List<TypedExpression> toValues(TypedExpression name) {
    return name.expression()
        .variableName()
        .flatMap(any -> name.variable())
        .map(StepBack::toValues)
        .orElse(List.of());
  }

  /**
   * Returns the initial and the assigned values of a variable. A change such as {@code id += host}
   * stands for itself.
   */
  public static List<TypedExpression> toValues(VariableSymbol variable) {
    return Stream.concat(
            variable.initializer().stream(), variable.assignments().stream().map(StepBack::valueOf))
        .toList();
  }

  private static TypedExpression valueOf(TypedExpression change) {
    return change.expression() instanceof Expression.Assignment plain
            && plain.operator().equals("=")
        ? change.part(plain.value())
        : change;
  }

  /**
   * Returns what a call or creation passes for a parameter, unless it spreads or omits variable
   * arguments.
   */
  public static Optional<TypedExpression> toArgument(LocalSymbol parameter, TypedExpression call) {
    List<Expression> arguments = call.expression().arguments();
    return parameter
        .parameterOf()
        .filter(method -> method.declaration().parameters().size() == arguments.size())
        .map(any -> call.part(arguments.get(parameter.index())));
  }

  /** Returns what all callers in the project pass for a parameter. */
  public static List<TypedExpression> toArguments(LocalSymbol parameter) {
    return parameter.parameterOf().stream()
        .flatMap(method -> method.calls().filter(call -> call.callees().found().contains(method)))
        .flatMap(call -> toArgument(parameter, call).stream())
        .toList();
  }

  /** Returns the values of the {@code return} statements in a method. */
  public static List<TypedExpression> toResults(MethodSymbol method) {
    return method.declaration().body().stream()
        .flatMap(body -> resultsIn(body, method.owner()))
        .toList();
  }

  /** Returns what a lambda returns; nothing for any other expression. */
  public static List<TypedExpression> toResults(TypedExpression function) {
    if (!(function.expression() instanceof Expression.Lambda lambda)) {
      return List.of();
    }
    return lambda.body() instanceof Statement.ExpressionStatement only
        ? List.of(function.part(only.expression()))
        : resultsIn(lambda.body(), function.in()).toList();
  }

  private static Stream<TypedExpression> resultsIn(Statement body, TypeSymbol in) {
    return TreeWalk.find(Statement.Return.class, body)
        .flatMap(exit -> exit.value().stream())
        .map(value -> new TypedExpression(value, in));
  }

  /** Returns the {@code x} of {@code topic()}, for {@code private String topic() { return x; }}. */
  public static Optional<TypedExpression> toImmediateResult(TypedExpression call) {
    return call.ownCallees().stream()
        .filter(helper ->
            call.receiver().isEmpty()
                && call.expression().arguments().isEmpty()
                && call.in().runsOnly(helper))
        .flatMap(helper ->
            helper.declaration().body().stream()
                .flatMap(body -> body.statements().stream().limit(1))
                .flatMap(first ->
                    resultsIn(first, helper.owner())
                        .filter(any -> first instanceof Statement.Return)))
        .findFirst();
  }
}
