package dev.eoslint.analyzer.engine.interpreter;

import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.domain.Scalars;
import dev.eoslint.analyzer.engine.query.EmptyCollections;
import dev.eoslint.analyzer.engine.query.Syntax;
import dev.eoslint.analyzer.engine.state.ConfigMap;
import dev.eoslint.analyzer.engine.state.HeapObject;
import dev.eoslint.analyzer.engine.state.Sources;
import dev.eoslint.analyzer.ir.Expression;
import dev.eoslint.analyzer.knowledge.library.LibraryMethod;
import java.util.List;
import java.util.Optional;

/** Keeps watched code from running for the elements of a collection that provably has none. */
record EmptyIterations(Interpreter interpreter) {

  /** Returns whether {@code written}, whose value is {@code collection}, has no elements. */
  boolean isEmpty(Expression written, AbstractValue collection, ExecutionContext at) {
    return at.state()
            .object(collection, HeapObject.class)
            .filter(EmptyIterations::seemsEmpty)
            .isPresent()
        && interpreter.relevance().isWatched(at)
        && new EmptyCollections(at.frame()).contains(written);
  }

  /** Returns whether a loop runs up to the size of an empty collection, or over its iterator. */
  boolean isBoundedByEmpty(Expression condition, ExecutionContext at) {
    return Syntax.partsOf(condition).stream()
        .anyMatch(part ->
            part.simpleName()
                .flatMap(at.state()::variable)
                .filter(value -> isEmpty(part, value, at))
                .isPresent());
  }

  /** Returns the result of a call on an empty collection, whose functions do not run. */
  Optional<AbstractValue> call(Expression.Call call, AbstractValue receiver, ExecutionContext at) {
    String method = call.name();
    Optional<String> answer =
        switch (method) {
          case "isEmpty" -> Optional.of("true");
          case "hasNext" -> Optional.of("false");
          case "size" -> Optional.of("0");
          default -> Optional.empty();
        };
    boolean iterates = EmptyCollections.keepsEmpty(method) || LibraryMethod.FOR_EACH.has(method);
    if ((answer.isEmpty() && !iterates) || !isEmpty(call.scope().orElseThrow(), receiver, at)) {
      return Optional.empty();
    }
    CallResults.forget(at.state());
    return answer
        .map(text ->
            Scalars.ofType(
                AbstractValue.known(text, call.site()), method.equals("size") ? "int" : "boolean"))
        .or(() ->
            Optional.of(
                at.state().reference(new HeapObject.Sequence(List.of(), true, Optional.empty()))));
  }

  private static boolean seemsEmpty(HeapObject object) {
    return object instanceof HeapObject.Sequence list
        ? list.elements().isEmpty()
        : object instanceof ConfigMap map && map.complete() && Sources.parts(map).isEmpty();
  }
}
