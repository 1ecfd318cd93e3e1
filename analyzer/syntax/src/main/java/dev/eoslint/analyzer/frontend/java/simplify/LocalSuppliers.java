package dev.eoslint.analyzer.frontend.java.simplify;

import dev.eoslint.analyzer.ir.Expression;
import dev.eoslint.analyzer.ir.Method;
import dev.eoslint.analyzer.ir.Statement;
import dev.eoslint.analyzer.ir.TreeWalk;
import dev.eoslint.analyzer.ir.Variable;
import dev.eoslint.analyzer.model.Site;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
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
    Set<Site> gets = getsOf(supplier, body);
    return new TreeRewrite(
            code ->
                code instanceof Statement.Block block ? declaring(supplier, value, block) : code,
            code ->
                gets.contains(code.site())
                    ? new Expression.Name(code.site(), supplier.name())
                    : code)
        .block(body);
  }

  /** In {@code T x = make(); Supplier<T> s = () -> x;}, the supplier takes the place of x too. */
  private static Statement declaring(Variable supplier, Expression value, Statement.Block block) {
    List<Statement> statements = new ArrayList<>(block.statements());
    int index =
        statements.stream()
            .map(it -> onlyVariableOf(it).map(Variable::site))
            .toList()
            .indexOf(Optional.of(supplier.site()));
    if (index < 0) {
      return block;
    }
    Optional<Variable> source =
        (index > 0 ? onlyVariableOf(statements.get(index - 1)) : Optional.<Variable>empty())
            .filter(it -> value.isName(it.name()) && LocalNames.usesOf(it, block).size() == 1);
    int place = source.isPresent() ? index - 1 : index;
    Variable plain =
        new Variable(
            source.orElse(supplier).site(),
            supplier.name(),
            source.map(Variable::type).orElse(supplier.type().arguments().get(0)),
            source.map(Variable::initialiser).orElse(Optional.of(value)),
            supplier.modifiers(),
            supplier.annotations());
    statements.set(
        place, new Statement.LocalVariables(statements.get(place).site(), List.of(plain)));
    statements.subList(place + 1, index + 1).clear();
    return new Statement.Block(block.site(), List.copyOf(statements));
  }

  private static Optional<Variable> onlyVariableOf(Statement code) {
    return code.variables().stream().findFirst().filter(any -> code.variables().size() == 1);
  }

  private static Stream<Variable> suppliersIn(Statement.Block body) {
    return TreeWalk.find(Statement.Block.class, body)
        .flatMap(block -> block.statements().stream())
        .flatMap(code -> onlyVariableOf(code).stream())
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
                .flatMap(code -> code.variables().stream())
                .filter(local -> local.site().compareTo(supplier.site()) < 0));
    Expression value = result.expression();
    return value instanceof Expression.Literal || visible.anyMatch(it -> value.isName(it.name()))
        ? Optional.of(value)
        : Optional.empty();
  }

  private static boolean isOnlyAsked(Variable supplier, Statement.Block body, Method method) {
    return LocalNames.isUnambiguous(supplier, body, method)
        && LocalNames.usesOf(supplier, body).size() == getsOf(supplier, body).size();
  }

  private static Set<Site> getsOf(Variable supplier, Statement.Block body) {
    return TreeWalk.find(Expression.Call.class, body)
        .filter(call -> call.name().equals("get") && call.arguments().isEmpty())
        .filter(call -> call.scope().filter(it -> it.isName(supplier.name())).isPresent())
        .map(Expression::site)
        .collect(Collectors.toSet());
  }
}
