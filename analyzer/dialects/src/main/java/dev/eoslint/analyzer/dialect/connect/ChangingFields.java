package dev.eoslint.analyzer.dialect.connect;

import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.state.ConfigMap;
import dev.eoslint.analyzer.engine.state.HeapObject.Instance;
import dev.eoslint.analyzer.engine.state.State;
import dev.eoslint.analyzer.symbols.JavaType;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Keeps the state of a task that has just started from passing for that before each batch. */
final class ChangingFields {
  private ChangingFields() {}

  /** Forgets flags, counters and the content of empty maps, and keeps collaborators and texts. */
  static void forget(State state) {
    for (int id : List.copyOf(state.objectIds())) {
      state
          .object(id, Instance.class)
          .ifPresent(object -> state.update(id, withoutProgress(object, state)));
      state
          .object(id, ConfigMap.class)
          .filter(map -> map.entries().isEmpty())
          .ifPresent(map -> state.update(id, map.overwritten()));
    }
  }

  private static Instance withoutProgress(Instance object, State state) {
    Instance result = object;
    for (Map.Entry<String, AbstractValue> entry : object.fields().entrySet()) {
      Optional<JavaType> type =
          object
              .type()
              .field(entry.getKey())
              .filter(field -> !field.declaration().modifiers().contains("final"))
              .map(field -> field.type());
      if (type.isPresent() && isProgress(entry.getValue(), type.get().simpleName(), state)) {
        result = result.with(entry.getKey(), AbstractValue.ofType(type.get()));
      }
    }
    return result;
  }

  private static boolean isProgress(AbstractValue value, String type, State state) {
    return value instanceof AbstractValue.Null
        || (value instanceof AbstractValue.Scalar && !type.equals("String"))
        || state.object(value, Instance.class).flatMap(Instance::constant).isPresent();
  }
}
