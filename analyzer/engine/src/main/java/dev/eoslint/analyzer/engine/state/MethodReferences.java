package dev.eoslint.analyzer.engine.state;

import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.state.HeapObject.Closure;
import dev.eoslint.analyzer.engine.state.HeapObject.Instance;
import dev.eoslint.analyzer.ir.Expression;
import dev.eoslint.analyzer.symbols.JavaType;
import dev.eoslint.analyzer.symbols.MethodSymbol;
import dev.eoslint.analyzer.symbols.TypeSymbol;
import dev.eoslint.analyzer.symbols.TypedExpression;
import java.util.List;
import java.util.Optional;

/**
 * Works out how many arguments a method reference such as {@code this::handle} takes. A library
 * model needs that to choose among overloads that accept functions of different arity.
 */
public final class MethodReferences {
  private MethodReferences() {}

  /**
   * Returns those of the {@code offered} numbers of arguments that the named method takes, or all
   * of them if the project does not declare it.
   */
  public static List<Integer> arities(Closure closure, List<Integer> offered, State state) {
    if (!(closure.code() instanceof Expression.MethodReference reference)) {
      return offered;
    }
    Optional<List<MethodSymbol>> bound =
        receiver(reference.scope(), closure, state)
            .map(new TypedExpression(reference, closure.in())::calleesOn);
    List<Integer> fitting =
        offered.stream()
            .filter(count ->
                bound
                    .map(
                        methods -> methods.stream().anyMatch(it -> it.declaration().accepts(count)))
                    .orElseGet(() -> fitsUnbound(reference, closure.in(), count)))
            .toList();
    return fitting.isEmpty() ? offered : fitting;
  }

  private static Optional<TypeSymbol> receiver(Expression scope, Closure closure, State state) {
    if (scope instanceof Expression.This) {
      return Optional.of(closure.in());
    }
    Optional<AbstractValue> local =
        scope.simpleName().flatMap(name -> Optional.ofNullable(closure.captured().get(name)));
    if (local.isPresent()) {
      return state
          .object(local.get(), Instance.class)
          .map(Instance::type)
          .or(() -> local.get().typeIfOpaque().flatMap(JavaType::symbol));
    }
    return new TypedExpression(scope, closure.in())
        .ownField()
        .flatMap(field -> field.type().symbol());
  }

  /** The first argument of {@code Order::merge} is its receiver, unless the method is static. */
  private static boolean fitsUnbound(
      Expression.MethodReference reference, TypeSymbol in, int count) {
    Optional<JavaType> named =
        reference.scope() instanceof Expression.TypeExpression type
            ? Optional.of(in.resolve(type.type()))
            : reference.scope().simpleName().flatMap(in::resolveName);
    return named.flatMap(JavaType::symbol).stream()
        .flatMap(type -> new TypedExpression(reference, in).calleesOn(type).stream())
        .map(MethodSymbol::declaration)
        .anyMatch(method ->
            method.isStatic() ? method.accepts(count) : count > 0 && method.accepts(count - 1));
  }
}
