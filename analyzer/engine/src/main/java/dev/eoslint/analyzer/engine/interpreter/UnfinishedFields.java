package dev.eoslint.analyzer.engine.interpreter;

import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.state.HeapObject.Instance;
import dev.eoslint.analyzer.engine.state.Sources;
import dev.eoslint.analyzer.engine.state.State;
import dev.eoslint.analyzer.engine.typestate.Typestate;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Supplier;

/**
 * The fields of an object that lead to a client with unfinished work, such as an open transaction.
 * They are lent to a subclass object for the duration of a call.
 *
 * <p>An object of an abstract class stands for those of its subclasses, and its abstract methods
 * run on separate objects. These must see the producer on which a template method has begun a
 * transaction, or their sends would seem to be outside of it.
 */
record UnfinishedFields(Map<String, AbstractValue> values) {

  static final UnfinishedFields NONE = new UnfinishedFields(Map.of());

  static UnfinishedFields of(AbstractValue object, State state) {
    if (!state.isUnfinished()) {
      return NONE;
    }
    Map<String, AbstractValue> values = new LinkedHashMap<>();
    state.object(object, Instance.class).ifPresent(instance -> values.putAll(instance.fields()));
    values.values().removeIf(value -> !leadsToUnfinished(value, state));
    return new UnfinishedFields(values);
  }

  private static boolean leadsToUnfinished(AbstractValue value, State state) {
    return Sources.reachable(value, state).stream()
        .flatMap(id -> state.statuses(id).stream())
        .anyMatch(Typestate::isUnfinished);
  }

  /** Gives {@code object} these values for the duration of {@code call}. */
  AbstractValue lendTo(AbstractValue object, State state, Supplier<AbstractValue> call) {
    Map<String, AbstractValue> own = new LinkedHashMap<>();
    for (String field : values.keySet()) {
      state
          .object(object, Instance.class)
          .map(instance -> instance.fields().get(field))
          .ifPresent(value -> own.put(field, value));
    }
    assign(object, values, state);
    AbstractValue result = call.get();
    assign(object, own, state);
    return result;
  }

  private static void assign(AbstractValue object, Map<String, AbstractValue> fields, State state) {
    if (object instanceof AbstractValue.Reference reference) {
      fields.forEach((field, value) ->
          state
              .object(object, Instance.class)
              .ifPresent(instance -> state.update(reference.id(), instance.with(field, value))));
    }
  }
}
