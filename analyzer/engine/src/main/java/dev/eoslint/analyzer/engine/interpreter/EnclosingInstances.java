package dev.eoslint.analyzer.engine.interpreter;

import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.state.HeapObject.Instance;
import dev.eoslint.analyzer.engine.state.State;
import dev.eoslint.analyzer.symbols.TypeSymbol;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Gives the code of an inner, local or anonymous class access to its outer instances ({@code
 * Outer.this}) and captured local variables. Name lookup uses it to search from {@code this}
 * outward.
 */
record EnclosingInstances(Interpreter interpreter) {

  private static final int DEEPEST = 8;
  private static final String CREATOR = "creator of the collection";

  private static final String CAPTURED = "captured ";

  /** A type whose members have simple names, and the instance that these belong to. */
  record Enclosing(TypeSymbol type, AbstractValue self) {
    Optional<AbstractValue> captured(String name, State state) {
      return state
          .object(self, Instance.class)
          .map(instance -> instance.fields().get(CAPTURED + name));
    }
  }

  /** Returns the fields in which an object remembers what is around the code that creates it. */
  static Map<String, AbstractValue> remembered(
      AbstractValue outer, Map<String, AbstractValue> captured) {
    Map<String, AbstractValue> fields = new LinkedHashMap<>();
    fields.put(Instance.OUTER, outer);
    captured.forEach((name, value) -> fields.put(CAPTURED + name, value));
    return fields;
  }

  /** A map with a double-brace initializer has no fields, so a local variable holds its creator. */
  static void rememberCreator(ExecutionContext creation) {
    creation.state().assign(CREATOR, creation.frame().self());
  }

  /** Returns the first thing that {@code find} finds in {@code this} or around it. */
  <T> Optional<T> first(ExecutionContext at, Function<Enclosing, Optional<T>> find) {
    Optional<Enclosing> scope = Optional.of(new Enclosing(at.frame().type(), at.frame().self()));
    while (scope.isPresent()) {
      Optional<T> found = find.apply(scope.get());
      if (found.isPresent()) {
        return found;
      }
      AbstractValue inner = scope.get().self();
      scope =
          scope.get().type().outer().map(outer -> new Enclosing(outer, instance(outer, inner, at)));
    }
    return Optional.empty();
  }

  /**
   * Returns the instance of {@code outer} around {@code inner}. An object remembers its creator,
   * which may be another inner object.
   */
  private AbstractValue instance(TypeSymbol outer, AbstractValue inner, ExecutionContext at) {
    return Stream.iterate(
            creatorOf(inner, at),
            Optional::isPresent,
            creator -> creator.flatMap(each -> creatorOf(each, at)))
        .limit(DEEPEST)
        .flatMap(Optional::stream)
        .filter(value -> isInstanceOf(value, outer, at))
        .findFirst()
        .or(() ->
            at.state()
                .variable(CREATOR)
                .filter(it -> it instanceof AbstractValue.Null || isInstanceOf(it, outer, at)))
        .orElseGet(() -> interpreter.symbolicInputs().singleton(outer, at.state()));
  }

  private static Optional<AbstractValue> creatorOf(AbstractValue object, ExecutionContext at) {
    return at.state()
        .object(object, Instance.class)
        .map(instance -> instance.fields().get(Instance.OUTER));
  }

  private static boolean isInstanceOf(AbstractValue value, TypeSymbol type, ExecutionContext at) {
    return at.state()
        .object(value, Instance.class)
        .filter(instance -> instance.type().lineage().contains(type))
        .isPresent();
  }
}
