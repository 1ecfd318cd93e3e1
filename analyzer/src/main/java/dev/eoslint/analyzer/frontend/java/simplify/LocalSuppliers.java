package dev.eoslint.analyzer.frontend.java.simplify;

import dev.eoslint.analyzer.ir.Expression;
import dev.eoslint.analyzer.ir.Method;
import dev.eoslint.analyzer.ir.Statement;
import dev.eoslint.analyzer.ir.TreeWalk;
import dev.eoslint.analyzer.ir.Variable;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Turns the local variable {@code Supplier<T> s = () -> x} into {@code T s = x}, if {@code x} is a
 * literal or another local variable, and the method only calls {@code s.get()}.
 */
final class LocalSuppliers {
  private LocalSuppliers() {}

  static Statement.Block unwrapped(Statement.Block body, Method method) {
    Statement.Block simple = body;
    // In the order of the source, "() -> s.get()" has become "() -> s" when its turn comes.
    for (String name : suppliersIn(body).map(Variable::name).toList()) {
      Statement.Block code = simple;
      simple =
          suppliersIn(code)
              .filter(local -> local.name().equals(name) && isOnlyAsked(local, code, method))
              .findFirst()
              .flatMap(local -> valueOf(local, code, method).map(it -> unwrapped(local, it, code)))
              .orElse(code);
    }
    return simple;
  }

  private static Statement.Block unwrapped(
      Variable supplier, Expression value, Statement.Block body) {
    Variable plain =
        new Variable(
            supplier.site(),
            supplier.name(),
            supplier.type().arguments().get(0),
            Optional.of(value),
            supplier.modifiers(),
            supplier.annotations());
    return new TreeRewrite(
            code ->
                code instanceof Statement.LocalVariables locals
                    ? new Statement.LocalVariables(
                        locals.site(),
                        locals.variables().stream()
                            .map(it -> it.site().equals(supplier.site()) ? plain : it)
                            .toList())
                    : code,
            code -> asks(code, supplier) ? new Expression.Name(code.site(), supplier.name()) : code)
        .block(body);
  }

  private static Stream<Variable> suppliersIn(Statement.Block body) {
    return TreeWalk.find(Variable.class, body)
        .filter(local -> local.type().simpleName().equals("Supplier"))
        .filter(local -> local.type().arguments().size() == 1);
  }

  /** A local variable that a lambda captures never changes, while a field can. */
  private static Optional<Expression> valueOf(
      Variable supplier, Statement.Block body, Method method) {
    if (!(supplier.initialiser().orElse(null) instanceof Expression.Lambda function
        && function.body() instanceof Statement.ExpressionStatement result)) {
      return Optional.empty();
    }
    Stream<Variable> visible =
        Stream.concat(
            method.parameters().stream(),
            TreeWalk.find(Statement.Block.class, body)
                .filter(block -> block.site().contains(supplier.site()))
                .flatMap(block -> block.statements().stream())
                .flatMap(LocalSuppliers::declaredBy)
                .filter(local -> local.site().compareTo(supplier.site()) < 0));
    Expression value = result.expression();
    return value instanceof Expression.Literal || visible.anyMatch(it -> value.isName(it.name()))
        ? Optional.of(value)
        : Optional.empty();
  }

  private static Stream<Variable> declaredBy(Statement code) {
    return code instanceof Statement.LocalVariables locals
        ? locals.variables().stream()
        : Stream.empty();
  }

  private static boolean isOnlyAsked(Variable supplier, Statement.Block body, Method method) {
    List<Expression> gets =
        TreeWalk.find(Expression.class, body).filter(code -> asks(code, supplier)).toList();
    return LocalNames.isUnambiguous(supplier, body, method)
        && LocalNames.usesOf(supplier, body).size() == gets.size();
  }

  private static boolean asks(Expression code, Variable supplier) {
    return code instanceof Expression.Call call
        && call.name().equals("get")
        && call.arguments().isEmpty()
        && call.scope().filter(it -> it.isName(supplier.name())).isPresent();
  }
}
