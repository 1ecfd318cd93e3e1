package dev.eoslint.analyzer.engine.interpreter;

import dev.eoslint.analyzer.engine.dispatch.EvaluatedCall;
import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.query.FixedSuppliers;
import dev.eoslint.analyzer.engine.query.Syntax;
import dev.eoslint.analyzer.ir.Expression;
import dev.eoslint.analyzer.symbols.TypeSymbol;
import dev.eoslint.analyzer.symbols.TypedExpression;
import java.util.List;
import java.util.Optional;

/**
 * Evaluates a memoizing supplier at its creation instead of at the first {@code get()}, if no code
 * can observe the difference. The list in {@code memoize(() -> new ArrayList<>())} is then the same
 * heap object on all paths, whichever asks for it first.
 */
record EagerSuppliers(Interpreter interpreter) {

  /** Looks at {@code code}, which has evaluated to {@code supplier}. */
  void made(Expression code, AbstractValue supplier, ExecutionContext at) {
    TypeSymbol type = at.frame().type();
    Optional<Expression> value =
        FixedSuppliers.memoizedBy(code, type).flatMap(FixedSuppliers::resultOf);
    if (value
            .filter(it -> it instanceof Expression.Creation && isSettled(it, code, type))
            .isPresent()
        && !interpreter.relevance().isWatched(at)) {
      EvaluatedCall get = new EvaluatedCall("get", List.of(), code.site());
      interpreter
          .recorder()
          .call(
              get.site(),
              get.name(),
              at.frame(),
              () -> interpreter.dispatch().call(supplier, get, at));
    }
  }

  /** Returns whether {@code value} only makes objects of libraries, from inputs that are final. */
  private static boolean isSettled(Expression value, Expression supplier, TypeSymbol in) {
    if (value instanceof Expression.Creation creation) {
      return creation.body().isEmpty()
          && in.resolve(creation.type()).symbol().isEmpty()
          && creation.arguments().stream().allMatch(it -> isSettled(it, supplier, in));
    }
    return value instanceof Expression.Literal
        || (value instanceof Expression.Name name && isLastUse(name, supplier, in));
  }

  /**
   * Returns whether no code after the supplier names a local that it has captured, and so could
   * still fill it.
   */
  private static boolean isLastUse(Expression.Name name, Expression supplier, TypeSymbol in) {
    return new TypedExpression(name, in)
        .local()
        .filter(local ->
            Syntax.declaredAround(name.site(), in).stream()
                .flatMap(method -> method.partsOf(Expression.Name.class))
                .filter(use -> use.names(local.declaration()))
                .map(use -> use.expression().site())
                .allMatch(
                    use -> supplier.site().contains(use) || use.compareTo(supplier.site()) < 0))
        .isPresent();
  }
}
