package dev.eoslint.analyzer.dialect.streams;

import dev.eoslint.analyzer.dialect.effect.origin.ValueOrigins;
import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.spi.Invocation;
import dev.eoslint.analyzer.engine.state.HeapObject;
import dev.eoslint.analyzer.engine.state.State;
import dev.eoslint.analyzer.engine.typestate.Typestate;
import dev.eoslint.analyzer.knowledge.names.LibraryName;
import dev.eoslint.analyzer.model.Value;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Carries what is new in each attempt, such as a random id, from the function that makes it to the
 * later steps of a stream. Each function runs on a state of its own, so objects are copied.
 */
final class ChangingValues {
  private static final Set<String> KEEP_BOTH = Set.of("filter", "filterNot", "peek");
  private static final int DEEPEST = 3;
  private static final String PAIR = "org.apache.kafka.streams.KeyValue";
  private static final String KEY = "key";
  private static final String VALUE = "value";

  /** What changes in the keys and in the values of a stream. */
  private record Changing(Optional<Part> key, Optional<Part> value) implements Typestate {}

  /** A changing scalar, or an object with the fields that hold one. */
  private record Part(
      Value scalar, Optional<HeapObject.Instance> object, Map<String, Part> fields) {}

  private final Invocation step;
  private final Changing input;
  private Optional<Part> made = Optional.empty();

  ChangingValues(Invocation step) {
    this.step = step;
    this.input =
        step.receiver().stream()
            .flatMap(stream -> stream.sources().stream().sorted())
            .flatMap(source -> step.state().statuses(source, Changing.class).stream())
            .findFirst()
            .orElse(new Changing(Optional.empty(), Optional.empty()));
  }

  /** Returns {@code records} with what changes, for a function of a value or of key and value. */
  List<AbstractValue> arguments(List<AbstractValue> records, State state) {
    if (records.isEmpty()
        || records.size() > 2
        || LibraryName.STREAMS_STATEFUL_OPERATOR.matches(step.method())) {
      return records;
    }
    AbstractValue data = records.get(0);
    return Stream.of(input.key, input.value)
        .skip(2L - records.size())
        .map(part -> part.map(it -> copy(it, data, state)).orElse(data))
        .toList();
  }

  /** Returns the {@code KeyValue} that a call makes, if something in it changes. */
  static Optional<AbstractValue> pair(Invocation call) {
    return call.isOn(PAIR)
            && call.arguments().size() == 2
            && call.arguments().stream()
                .anyMatch(it -> partOf(it, call.state(), DEEPEST).isPresent())
        ? Optional.of(
            call.newObject(
                PAIR, Map.of(KEY, call.argumentOrOpaque(0), VALUE, call.argumentOrOpaque(1))))
        : Optional.empty();
  }

  void returned(AbstractValue result, State state) {
    made = made.or(() -> partOf(result, state, DEEPEST));
  }

  /** Labels the stream that the step returns. Other steps may pass a topic, which fixes values. */
  AbstractValue onto(AbstractValue stream) {
    Changing output =
        switch (step.method()) {
          case "mapValues" -> new Changing(input.key, made);
          case "map" ->
              new Changing(
                  made.map(it -> it.fields.get(KEY)), made.map(it -> it.fields.get(VALUE)));
          case "selectKey" -> new Changing(made, input.value);
          default ->
              KEEP_BOTH.contains(step.method())
                  ? input
                  : new Changing(Optional.empty(), Optional.empty());
        };
    return output.key.isEmpty() && output.value.isEmpty()
        ? stream
        : stream.withSources(Set.of(step.state().addFact(output)));
  }

  private static Optional<Part> partOf(AbstractValue value, State state, int depth) {
    Optional<HeapObject.Instance> object = state.object(value, HeapObject.Instance.class);
    Map<String, Part> fields = new HashMap<>();
    if (depth > 0) {
      object
          .map(HeapObject.Instance::fields)
          .or(() ->
              state
                  .object(value, HeapObject.LibraryObject.class)
                  .filter(it -> it.type().is(PAIR))
                  .map(HeapObject.LibraryObject::attributes))
          .orElseGet(Map::of)
          .forEach((name, field) ->
              partOf(field, state, depth - 1).ifPresent(it -> fields.put(name, it)));
    }
    return Optional.of(new Part(value.asValue(), object, fields))
        .filter(any -> !fields.isEmpty() || ValueOrigins.of(value, state).changesOnRetry());
  }

  private static AbstractValue copy(Part part, AbstractValue data, State state) {
    if (part.object.isEmpty()) {
      return AbstractValue.of(part.scalar).withSources(data.sources());
    }
    HeapObject.Instance object = part.object.get();
    Map<String, AbstractValue> fields = new LinkedHashMap<>(object.fields());
    fields.replaceAll((name, old) ->
        Optional.ofNullable(part.fields.get(name))
            .map(it -> copy(it, data, state))
            .orElse(old instanceof AbstractValue.Null ? old : data));
    return state.reference(new HeapObject.Instance(object.type(), fields, object.creation()));
  }
}
