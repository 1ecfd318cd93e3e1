package dev.eoslint.analyzer.engine.query;

import dev.eoslint.analyzer.engine.domain.Frame;
import dev.eoslint.analyzer.ir.Expression;
import dev.eoslint.analyzer.symbols.MethodSymbol;
import dev.eoslint.analyzer.symbols.StepBack;
import dev.eoslint.analyzer.symbols.TypeSymbol;
import dev.eoslint.analyzer.symbols.TypedExpression;
import java.util.List;
import java.util.Optional;

/**
 * Resolves an expression, from syntax, to the variable or expression behind it, through getters,
 * helper methods, suppliers and variables that are assigned once. So {@code getPool()} and {@code
 * poolSupplier.get()} are treated like the field {@code pool}.
 */
public final class Indirections {
  private static final int MOST_STEPS = 8;

  private Indirections() {}

  /**
   * Returns the variable that {@code code} reads: by its name, with a plain or lazy getter of its
   * class, or as {@code supplier.get()}.
   */
  public static Optional<TypedExpression> variableOf(Expression code, Frame frame) {
    return CallStack.isOnSelf(code)
        ? fieldOfGetter(code, frame.type())
        : variableOf(Syntax.typed(code, frame));
  }

  /** Returns the field that {@code code} reads, if it calls a plain or lazy getter of its class. */
  static Optional<TypedExpression> fieldOfGetter(Expression code, TypeSymbol in) {
    return helper(new TypedExpression(code, in))
        .filter(getter ->
            code.arguments().isEmpty()
                && (isOneStatement(getter) || !LazyGetters.fieldsSetBy(getter).isEmpty()))
        .flatMap(Indirections::result)
        .flatMap(Indirections::variableOf);
  }

  /** Returns the variable that is read by its name, or as {@code supplier.get()}. */
  private static Optional<TypedExpression> variableOf(TypedExpression code) {
    return Optional.of(declaredSupplierOf(code).orElse(code))
        .filter(name -> name.expression().variableName().isPresent());
  }

  /** Returns the variable of {@code supplier.get()}, if it is declared as a supplier. */
  static Optional<TypedExpression> declaredSupplierOf(TypedExpression code) {
    return supplierOf(code)
        .filter(name ->
            name.variable().stream()
                .anyMatch(it -> it.declaration().type().simpleName().equals("Supplier")));
  }

  /**
   * Returns the expression that computes the value of {@code code}, past variables that get just
   * one value, helpers with one result, and suppliers.
   */
  static Expression originOf(Expression code, TypeSymbol in, Frame frame) {
    TypedExpression origin = new TypedExpression(code, in);
    for (int step = 0; step < MOST_STEPS; step++) {
      Optional<TypedExpression> next = sourceOf(origin, frame);
      if (next.isEmpty()) {
        break;
      }
      origin = next.get();
    }
    return origin.expression();
  }

  private static Optional<TypedExpression> sourceOf(TypedExpression code, Frame frame) {
    if (!(code.expression() instanceof Expression.Call call)) {
      return code.local()
          .filter(local -> local.assignments().found().isEmpty())
          .flatMap(any -> new ArgumentOrigins(frame).argumentFor(code))
          .or(() -> onlyValueOf(code));
    } else if (CallStack.isOnSelf(call)) {
      return helper(code)
          .flatMap(Indirections::result)
          .map(value -> supplierOf(value).flatMap(any -> supplied(code)).orElse(value));
    }
    return supplierOf(code).flatMap(Indirections::onlyValueOf).flatMap(Indirections::supplied);
  }

  /**
   * Returns the {@code x} of {@code () -> x}, also in a wrapper such as {@code memoize(() -> x)}.
   */
  private static Optional<TypedExpression> supplied(TypedExpression supplier) {
    List<Expression> arguments = supplier.expression().arguments();
    return FixedSuppliers.resultOf(arguments.size() == 1 ? arguments.get(0) : supplier.expression())
        .map(supplier::part);
  }

  private static Optional<TypedExpression> onlyValueOf(TypedExpression code) {
    return only(StepBack.toValues(code));
  }

  private static Optional<MethodSymbol> helper(TypedExpression call) {
    return only(call.ownCallees());
  }

  private static boolean isOneStatement(MethodSymbol method) {
    return method.declaration().body().filter(body -> body.statements().size() == 1).isPresent();
  }

  private static Optional<TypedExpression> result(MethodSymbol method) {
    return only(StepBack.toResults(method));
  }

  /** Returns the variable of {@code supplier.get()}. */
  private static Optional<TypedExpression> supplierOf(TypedExpression code) {
    return FixedSuppliers.askedBy(code.expression())
        .filter(supplier -> supplier.variableName().isPresent())
        .map(code::part);
  }

  private static <T> Optional<T> only(List<T> found) {
    return found.size() == 1 ? Optional.of(found.get(0)) : Optional.empty();
  }
}
