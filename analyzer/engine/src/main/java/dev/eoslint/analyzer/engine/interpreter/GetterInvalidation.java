package dev.eoslint.analyzer.engine.interpreter;

import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.query.CallStack;
import dev.eoslint.analyzer.engine.query.Indirections;
import dev.eoslint.analyzer.engine.state.HeapObject.Instance;
import dev.eoslint.analyzer.engine.state.State;
import dev.eoslint.analyzer.engine.typestate.Flag;
import dev.eoslint.analyzer.ir.Expression;
import dev.eoslint.analyzer.knowledge.library.LibraryMethod;
import dev.eoslint.analyzer.symbols.TypeSymbol;
import dev.eoslint.analyzer.symbols.TypeSymbol.FieldSymbol;
import dev.eoslint.analyzer.symbols.TypedExpression;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Drops the path conditions on getters that a write may have made stale. After {@code if
 * (batch.isEmpty())}, the interpreter assumes that the getter gives the same result again; {@code
 * batch.add(record)}, or an assignment to a field that the getter reads, ends that assumption.
 */
final class GetterInvalidation {
  private GetterInvalidation() {}

  /**
   * Forgets the answers of the methods that may read {@code assigned}, whichever variable they were
   * called on.
   */
  static void forget(FieldSymbol assigned, ExecutionContext at) {
    if (at.frame()
        .method()
        .filter(method ->
            method.declaration().isConstructor() && method.owner().equals(assigned.owner()))
        .isEmpty()) {
      forgetIf(
          flag -> reads(assigned.owner(), getterOf(flag), assigned.declaration().name()),
          at.state());
    }
  }

  private static boolean reads(TypeSymbol type, String getter, String field) {
    return type.methods(getter, 0).stream()
        .flatMap(method -> method.find(Expression.class))
        .anyMatch(part -> part.lastName().equals(Optional.of(field)) || CallStack.isOnSelf(part));
  }

  /** Forgets the answers of a collection or atomic variable that {@code call} changes. */
  static void forget(Expression.Call call, AbstractValue receiver, ExecutionContext at) {
    if ((!LibraryMethod.CHANGES.has(call.name())
            && !call.name().equals("append")
            && !call.name().startsWith("set"))
        || at.state().object(receiver, Instance.class).isPresent()) {
      return;
    }
    Expression scope = call.scope().orElseThrow();
    String name =
        scope
            .lastName()
            .or(() ->
                Indirections.variableOf(scope, at.frame())
                    .flatMap(it -> it.expression().variableName()))
            .orElse("");
    String asked = LibraryMethod.SETS.has(call.name()) ? "get" : "isEmpty";
    forgetIf(
        flag ->
            flag.variable().equals(name)
                || (getterOf(flag).equals(asked)
                    && LibraryMethod.CHANGES.has(call.name())
                    && isAlias(new TypedExpression(scope, at.frame().type())))
                || reads(at.frame().type(), getterOf(flag), name),
        at.state());
  }

  /**
   * Returns whether a name means a local variable or parameter that gets its object from elsewhere.
   */
  private static boolean isAlias(TypedExpression name) {
    return name.local()
        .filter(local ->
            local.declaration().initialiser().stream()
                .noneMatch(value ->
                    value instanceof Expression.Creation || value instanceof Expression.Call))
        .isPresent();
  }

  private static String getterOf(Flag flag) {
    return flag.name()
        .substring(flag.name().lastIndexOf('.') + 1, flag.name().length() - "()".length());
  }

  private static void forgetIf(Predicate<Flag> changed, State state) {
    state.protocol().forgetIf(flag -> flag.name().endsWith("()") && changed.test(flag));
  }
}
