package dev.eoslint.analyzer.engine.query;

import dev.eoslint.analyzer.engine.domain.Frame;
import dev.eoslint.analyzer.ir.Expression;
import dev.eoslint.analyzer.ir.Method;
import dev.eoslint.analyzer.ir.Statement;
import dev.eoslint.analyzer.ir.TreeWalk;
import dev.eoslint.analyzer.ir.Variable;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.symbols.MethodSymbol;
import dev.eoslint.analyzer.symbols.TypeSymbol;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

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
  public static Optional<String> variableOf(Expression code, Frame frame) {
    if (!(code instanceof Expression.Call call)) {
      return code.variableName();
    } else if (!call.arguments().isEmpty()) {
      return Optional.empty();
    } else if (CallStack.isOnSelf(call)) {
      return fieldOfGetter(call, frame.type());
    }
    return supplierOf(call).filter(name -> isSupplier(name, call, frame));
  }

  /** Returns the field that {@code code} reads, if it calls a plain or lazy getter of its class. */
  static Optional<String> fieldOfGetter(Expression code, TypeSymbol in) {
    return code instanceof Expression.Call call
            && call.arguments().isEmpty()
            && CallStack.isOnSelf(call)
        ? helper(call, in)
            .filter(getter -> isOneStatement(getter) || !LazyGetters.fieldsSetBy(getter).isEmpty())
            .flatMap(Indirections::result)
            .flatMap(value -> variableOf(value, in))
        : Optional.empty();
  }

  /** A getter may in turn read a supplier in a field. */
  private static Optional<String> variableOf(Expression result, TypeSymbol in) {
    return result instanceof Expression.Call call
        ? supplierOf(call).filter(name -> isSupplierField(name, in))
        : result.variableName();
  }

  /**
   * Returns the expression that computes the value of {@code code}, past variables that get just
   * one value, helpers with one result, and suppliers.
   */
  static Expression originOf(Expression code, TypeSymbol in, Frame frame) {
    Expression origin = code;
    TypeSymbol owner = in;
    for (int step = 0; step < MOST_STEPS; step++) {
      Optional<Expression> next = sourceOf(origin, owner, frame);
      if (next.isEmpty()) {
        break;
      }
      origin = next.get();
      // An argument stands in the class of the caller, and a result may stand in a super class.
      owner = ownerOf(origin.site(), owner, frame);
    }
    return origin;
  }

  private static TypeSymbol ownerOf(Site code, TypeSymbol last, Frame frame) {
    return Stream.concat(last.lineage().stream(), frame.entered().stream().map(MethodSymbol::owner))
        .filter(type -> type.declaration().site().contains(code))
        .findFirst()
        .orElse(last);
  }

  private static Optional<Expression> sourceOf(Expression code, TypeSymbol in, Frame frame) {
    if (!(code instanceof Expression.Call call)) {
      return argumentFor(code, in, frame).or(() -> onlyValueOf(code, in, frame));
    } else if (CallStack.isOnSelf(call)) {
      return helper(call, in)
          .flatMap(Indirections::result)
          .map(
              value ->
                  value instanceof Expression.Call inner && supplierOf(inner).isPresent()
                      ? supplied(call).orElse(value)
                      : value);
    }
    return call.scope()
        .filter(any -> supplierOf(call).isPresent())
        .flatMap(supplier -> onlyValueOf(supplier, in, frame))
        .flatMap(Indirections::supplied);
  }

  /** Returns what a running method has passed for the parameter {@code code}. */
  private static Optional<Expression> argumentFor(Expression code, TypeSymbol in, Frame frame) {
    Optional<Method> callee = Syntax.declaredAround(code.site(), in).map(MethodSymbol::declaration);
    int index =
        callee
            .map(
                method ->
                    method.parameters().stream()
                        .map(Variable::name)
                        .toList()
                        .indexOf(code.simpleName().orElse("")))
            .orElse(-1);
    if (callee.isEmpty()
        || index < 0
        || TreeWalk.find(Expression.Assignment.class, callee.get())
            .anyMatch(it -> it.target().simpleName().equals(code.simpleName()))) {
      return Optional.empty();
    }
    return frame.path().stream()
        .flatMap(
            step ->
                Syntax.methodAround(step.site(), frame)
                    .or(() -> Syntax.declaredAround(step.site(), in))
                    .stream()
                    .flatMap(caller -> CallStack.partsOf(caller, Expression.Call.class))
                    .filter(call -> call.site().equals(step.site())))
        .filter(call -> call.name().equals(callee.get().name()) && CallStack.isOnSelf(call))
        .flatMap(call -> call.arguments().stream().skip(index).limit(1))
        .findFirst();
  }

  /**
   * Returns the {@code x} of {@code () -> x}, also in a wrapper such as {@code memoize(() -> x)}.
   */
  private static Optional<Expression> supplied(Expression supplier) {
    List<Expression> arguments = Syntax.argumentsOf(supplier);
    return FixedSuppliers.resultOf(arguments.size() == 1 ? arguments.get(0) : supplier);
  }

  private static Optional<Expression> onlyValueOf(Expression code, TypeSymbol in, Frame frame) {
    String name = code.variableName().orElse("");
    Stream<Expression> declared =
        Syntax.declaredAround(code.site(), in)
            .flatMap(method -> local(name, code, method))
            .flatMap(Variable::initialiser)
            .or(() -> Syntax.initialiserOf(name, code.site(), frame))
            .or(() -> in.fieldInScope(name).flatMap(it -> it.declaration().initialiser()))
            .stream();
    Stream<Expression> assigned =
        in.lineage().stream()
            .flatMap(type -> TreeWalk.find(Expression.Assignment.class, type.declaration()))
            .filter(it -> it.target().variableName().equals(Optional.of(name)))
            .map(Expression.Assignment::value);
    List<Expression> values = Stream.concat(declared, assigned).toList();
    return values.size() == 1 ? Optional.of(values.get(0)) : Optional.empty();
  }

  private static Optional<Variable> local(String name, Expression use, MethodSymbol method) {
    return CallStack.partsOf(method, Variable.class)
        .filter(local -> local.name().equals(name) && local.site().compareTo(use.site()) < 0)
        .reduce((earlier, later) -> later);
  }

  private static Optional<MethodSymbol> helper(Expression.Call call, TypeSymbol in) {
    List<MethodSymbol> methods = in.methods(call.name(), call.arguments().size());
    return methods.size() == 1 ? Optional.of(methods.get(0)) : Optional.empty();
  }

  private static boolean isOneStatement(MethodSymbol method) {
    return method.declaration().body().filter(body -> body.statements().size() == 1).isPresent();
  }

  private static Optional<Expression> result(MethodSymbol method) {
    List<Statement.Return> exits = CallStack.partsOf(method, Statement.Return.class).toList();
    return exits.size() == 1 ? exits.get(0).value() : Optional.empty();
  }

  private static Optional<String> supplierOf(Expression.Call call) {
    return call.scope()
        .filter(any -> call.name().equals("get") && call.arguments().isEmpty())
        .flatMap(Expression::variableName);
  }

  private static boolean isSupplier(String name, Expression use, Frame frame) {
    return Syntax.methodAround(use.site(), frame)
        .flatMap(method -> local(name, use, method))
        .map(Indirections::isSupplier)
        .orElseGet(() -> isSupplierField(name, frame.type()));
  }

  private static boolean isSupplierField(String name, TypeSymbol in) {
    return in.fieldInScope(name).filter(field -> isSupplier(field.declaration())).isPresent();
  }

  private static boolean isSupplier(Variable variable) {
    return variable.type().simpleName().equals("Supplier");
  }
}
