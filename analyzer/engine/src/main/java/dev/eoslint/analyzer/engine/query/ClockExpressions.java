package dev.eoslint.analyzer.engine.query;

import dev.eoslint.analyzer.ir.Expression;
import dev.eoslint.analyzer.symbols.StepBack;
import dev.eoslint.analyzer.symbols.TypeSymbol;
import dev.eoslint.analyzer.symbols.TypedExpression;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/**
 * Recognizes, from syntax, the expressions of a class that read a clock, hold an earlier reading,
 * or compute elapsed time, as {@code System.currentTimeMillis() - lastFlush} does. It gives their
 * time unit, for {@link TimeThresholds}.
 *
 * <p>What is not a number, such as an {@code Instant}, counts as milliseconds.
 */
record ClockExpressions(TypeSymbol type) {

  private static final Set<String> UNSET = Set.of("0", "-1", "null");

  /** Returns the unit of {@code expression} if it is the time at which it is evaluated. */
  Optional<TimeUnit> now(Expression expression) {
    return read(expression).or(() -> ofAllValues(expression, this::read));
  }

  /**
   * Returns the unit of {@code expression} if it is a variable that only ever holds times of a
   * clock, and is set again after it was declared.
   */
  Optional<TimeUnit> earlier(Expression expression) {
    boolean setAgain =
        expression
            .variableName()
            .flatMap(any -> new TypedExpression(expression, type).variable())
            .filter(it -> it.assignments().first().isPresent())
            .isPresent();
    return setAgain ? ofAllValues(expression, this::read) : Optional.empty();
  }

  /** Returns the unit of {@code expression} if it is the time since an earlier one. */
  Optional<TimeUnit> elapsed(Expression expression) {
    return difference(expression).or(() -> ofAllValues(expression, this::difference));
  }

  /** Returns the values that the variable {@code expression} is set to, if it is a variable. */
  List<Expression> values(Expression expression) {
    return StepBack.toValues(new TypedExpression(expression, type)).stream()
        .map(TypedExpression::expression)
        .toList();
  }

  /** Returns whether {@code expression} only says that a variable holds no time yet. */
  static boolean isUnset(Expression expression) {
    return expression instanceof Expression.Literal literal && UNSET.contains(literal.text());
  }

  private Optional<TimeUnit> read(Expression expression) {
    if (!(expression instanceof Expression.Call call)) {
      return expression.variableName().isPresent() ? copied(expression) : Optional.empty();
    }
    return switch (call.name()) {
      case "currentTimeMillis" -> isOn(call, "System") ? millis() : Optional.empty();
      case "nanoTime" ->
          isOn(call, "System") ? Optional.of(TimeUnit.NANOSECONDS) : Optional.empty();
      case "now" ->
          isOn(call, "Instant") || isOn(call, "LocalDateTime") ? millis() : Optional.empty();
      default -> Optional.empty();
    };
  }

  /** A variable that holds what the clock said a moment ago, and nothing else. */
  private Optional<TimeUnit> copied(Expression variable) {
    List<Expression> values = values(variable);
    return values.stream().allMatch(Expression.Call.class::isInstance)
        ? unitOfAll(values.stream().map(this::read).toList())
        : Optional.empty();
  }

  private Optional<TimeUnit> difference(Expression expression) {
    if (expression instanceof Expression.Binary binary && binary.operator().equals("-")) {
      return now(binary.left()).filter(unit -> earlier(binary.right()).equals(Optional.of(unit)));
    }
    return expression instanceof Expression.Call call
        ? converted(call).or(() -> between(call))
        : Optional.empty();
  }

  /** {@code Duration.between(started, Instant.now()).toMillis()}. */
  private Optional<TimeUnit> converted(Expression.Call call) {
    boolean ofDuration = call.scope().flatMap(this::elapsedDuration).isPresent();
    if (!ofDuration || !call.arguments().isEmpty()) {
      return Optional.empty();
    }
    return switch (call.name()) {
      case "toMillis" -> millis();
      case "toNanos" -> Optional.of(TimeUnit.NANOSECONDS);
      case "toSeconds", "getSeconds" -> Optional.of(TimeUnit.SECONDS);
      case "toMinutes" -> Optional.of(TimeUnit.MINUTES);
      default -> Optional.empty();
    };
  }

  /** Returns the unit if {@code expression} is the {@code Duration} since an earlier time. */
  Optional<TimeUnit> elapsedDuration(Expression expression) {
    return expression instanceof Expression.Call
        ? between(expression)
        : ofAllValues(expression, this::between);
  }

  private Optional<TimeUnit> between(Expression expression) {
    boolean passed =
        expression instanceof Expression.Call call
            && call.name().equals("between")
            && isOn(call, "Duration")
            && call.arguments().size() == 2
            && earlier(call.arguments().get(0)).isPresent()
            && now(call.arguments().get(1)).isPresent();
    return passed ? millis() : Optional.empty();
  }

  private Optional<TimeUnit> ofAllValues(
      Expression variable, Function<Expression, Optional<TimeUnit>> unit) {
    List<Expression> values = values(variable).stream().filter(value -> !isUnset(value)).toList();
    return unitOfAll(values.stream().map(unit).toList());
  }

  private static Optional<TimeUnit> unitOfAll(List<Optional<TimeUnit>> units) {
    return units.stream().distinct().count() == 1 ? units.get(0) : Optional.empty();
  }

  private static Optional<TimeUnit> millis() {
    return Optional.of(TimeUnit.MILLISECONDS);
  }

  private static boolean isOn(Expression.Call call, String type) {
    return call.scope().flatMap(Expression::lastName).equals(Optional.of(type));
  }
}
