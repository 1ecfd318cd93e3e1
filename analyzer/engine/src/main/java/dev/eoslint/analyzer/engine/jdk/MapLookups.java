package dev.eoslint.analyzer.engine.jdk;

import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.domain.ScalarType;
import dev.eoslint.analyzer.engine.spi.Invocation;
import dev.eoslint.analyzer.engine.state.ClientPools;
import dev.eoslint.analyzer.engine.state.ConfigMap;
import dev.eoslint.analyzer.engine.state.ConfigMap.Entry;
import dev.eoslint.analyzer.engine.state.Constants;
import dev.eoslint.analyzer.engine.state.Escapes;
import dev.eoslint.analyzer.engine.state.HeapObject.Closure;
import dev.eoslint.analyzer.engine.state.HeapObject.Instance;
import dev.eoslint.analyzer.engine.state.HeapObject.Sequence;
import dev.eoslint.analyzer.engine.state.Sequences;
import dev.eoslint.analyzer.engine.state.Sources;
import dev.eoslint.analyzer.engine.state.Widening;
import dev.eoslint.analyzer.symbols.JavaType;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Computes the result of a call that reads an abstract map, such as {@code get}, {@code
 * getOrDefault} or {@code containsKey}. It allows for entries that exist on some paths only, and
 * for unknown ones.
 */
record MapLookups(ConfigMap map, Invocation call) {
  AbstractValue get(AbstractValue key, Optional<AbstractValue> fallback) {
    Optional<String> name = MapKeys.name(key, call.state());
    Optional<Entry> entry = name.map(map.entries()::get);
    if (entry.filter(this::mayBeOtherStrategy).isPresent()) {
      return get(AbstractValue.opaque(), fallback);
    } else if (entry.isPresent()) {
      AbstractValue value = entry.get().value();
      // A function that yields null adds no entry, and getProperty only sees texts.
      boolean hidden =
          value.alternatives().contains(new AbstractValue.Null())
              || (call.method().equals("getProperty") && ScalarType.of(value).isNumeric());
      // In an exact run, what can replace an entry has a round of its own.
      boolean conditional =
          (call.engine().isExact() && !isWatched())
              ? !entry.get().isPutOnAllPaths()
              : entry.get().conditional();
      return doubted(
          conditional || hidden
              ? AbstractValue.join(
                  value,
                  entry
                      .filter(Entry::isPreset)
                      .flatMap(Entry::preset)
                      .or(() -> fallback)
                      .orElseGet(AbstractValue::opaque))
              : value,
          conditional && !map.complete());
    }
    if (map.complete() && name.isPresent() && fallback.isPresent()) {
      return doubted(fallback.get(), false);
    } else if (name.isPresent() && call.engine().isExact() && showsAllKeys()) {
      return new AbstractValue.Null();
    }
    return name.flatMap(known -> KeyedStrategies.under(known, map, call))
        .or(() -> oneOfTheCode(key))
        .map(code ->
            Sequences.anyOf(
                List.of(code, fallback.orElseGet(AbstractValue.Null::new)), call.state()))
        .orElseGet(this::anyObject);
  }

  /** Returns whether a strategy of another class may have replaced that of an entry. */
  private boolean mayBeOtherStrategy(Entry entry) {
    return entry.conditional()
        && !map.complete()
        && (MapKeys.isCode(entry.value(), call.state())
            || entry
                .value()
                .typeIfOpaque()
                .flatMap(JavaType::symbol)
                .filter(type -> entry.value().sources().isEmpty() && type.lineage().size() > 1)
                .isPresent());
  }

  /** Returns the answer to {@code containsKey} or {@code isEmpty}, if it is known. */
  Optional<AbstractValue> test() {
    boolean asksEmpty = call.method().equals("isEmpty");
    Optional<String> name =
        MapKeys.name(call.argumentOrOpaque(0), call.state())
            .filter(any -> !ScalarType.of(call.argumentOrOpaque(0)).isNumeric());
    if (map.hasEscaped() || (!asksEmpty && name.isEmpty())) {
      return Optional.empty();
    }
    List<Entry> asked =
        map.withoutDefaults().entries().entrySet().stream()
            .filter(each -> asksEmpty || name.get().equals(each.getKey()))
            .map(Map.Entry::getValue)
            .toList();
    // A function that yields null adds no entry.
    boolean there =
        asked.stream()
            .anyMatch(entry ->
                entry.isPreset()
                    || (!entry.conditional() && entry.value() instanceof AbstractValue.Scalar));
    // An empty map may be a buffer, and a file of the tree only an example.
    boolean absent =
        asked.isEmpty()
            && showsAllKeys()
            && (call.engine().isExact()
                || (!asksEmpty
                    && map.entries().values().stream().allMatch(entry -> entry.site().isInCode())));
    return there || absent
        ? Optional.of(AbstractValue.known(Boolean.toString(there != asksEmpty), call.site()))
        : Optional.empty();
  }

  /** The constant of an unseen class can be any key. */
  private boolean showsAllKeys() {
    return map.complete()
        && !map.hasEscaped()
        && map.entries().keySet().stream().noneMatch(key -> key.startsWith("${"));
  }

  /** Returns whether its values are functions or strategies. */
  boolean holdsCode() {
    return oneOfTheCode(AbstractValue.opaque()).isPresent();
  }

  /** Returns the result of a method that replaces or removes the value of {@code key}. */
  AbstractValue previous(AbstractValue key) {
    return Constants.forgotten(
        MapKeys.name(key, call.state())
            .map(map.entries()::get)
            .map(Entry::value)
            .or(map::quantity)
            .orElseGet(AbstractValue::opaque),
        call.state());
  }

  /**
   * Returns the list under a known key, to which code is about to add. An earlier record may have
   * filled it.
   */
  private Optional<AbstractValue> group(AbstractValue key) {
    Optional<AbstractValue> list =
        key.text()
            .map(map.entries()::get)
            .map(Entry::value)
            .filter(value -> !call.state().objects(value, Sequence.class).isEmpty());
    list.ifPresent(value -> Escapes.escape(value, call.state()));
    return list;
  }

  /**
   * Returns what {@code computeIfAbsent} has found or added, if it is a list or a client.
   *
   * @param before the map before the call
   */
  Optional<AbstractValue> groupOrClient(AbstractValue key, ConfigMap before) {
    boolean first = Sources.parts(before).isEmpty() && !before.hasEscaped();
    Optional<AbstractValue> value =
        first
            ? Sources.parts(map).stream().findFirst()
            : key.text().map(map.entries()::get).map(Entry::value);
    return group(key).or(() -> value.filter(each -> ClientPools.isClient(each, call.state())));
  }

  /** At start-up a map holds settings, whose last known value is taken for their default. */
  private AbstractValue doubted(AbstractValue value, boolean overwritten) {
    return (overwritten || map.hasEscaped()) && isWatched()
        ? Constants.forgotten(value, call.state())
        : value;
  }

  /**
   * Returns a value under any key: one of its functions or strategies, or else an unknown one of
   * their class.
   */
  AbstractValue anyValue() {
    return oneOfTheCode(AbstractValue.opaque())
        .orElseGet(() -> {
          Sources.parts(map).forEach(value -> Escapes.escape(value, call.state()));
          List<JavaType> types =
              Sources.parts(map).stream()
                  .filter(value -> !Sources.holdsClient(value, call.state()))
                  .flatMap(value -> call.state().objects(value, Instance.class).stream())
                  .map(object -> JavaType.of(object.type()))
                  .distinct()
                  .toList();
          return types.size() == 1
              ? AbstractValue.ofType(types.get(0)).withSources(anyObject().sources())
              : anyObject();
        });
  }

  private boolean isWatched() {
    return call.frame().isWatched() || call.state().watches(call.frame());
  }

  /** Returns each key with its value if all are certain, as in a map of headers; otherwise none. */
  List<List<AbstractValue>> pairs() {
    boolean certain =
        isWatched()
            && map.complete()
            && !map.hasEscaped()
            && map.entries().size() <= Widening.MOST_ROUNDS
            && map.entries().values().stream().noneMatch(Entry::conditional);
    // The constant of an unseen class is kept under a placeholder.
    return map.entries().entrySet().stream()
        .filter(any -> certain)
        .map(entry ->
            List.of(
                entry.getKey().startsWith("${")
                    ? AbstractValue.opaque()
                    : MapKeys.key(entry.getKey(), entry.getValue().site(), call.state()),
                entry.getValue().value()))
        .toList();
  }

  AbstractValue view() {
    if (call.method().equals("entrySet") && !pairs().isEmpty()) {
      Sources.parts(map).forEach(value -> Escapes.share(value, call.state()));
      return call.state()
          .reference(
              Sequence.ofJust(
                      pairs().stream()
                          .map(pair -> MapEntries.create(pair.get(0), pair.get(1), call))
                          .toList())
                  .as(Sequence.Shape.IMMUTABLE_SET));
    }
    return oneOfTheCode(AbstractValue.opaque())
        .or(map::quantity)
        .filter(any -> !call.method().equals("keySet"))
        .map(code ->
            call.method().equals("values")
                ? code
                : MapEntries.create(AbstractValue.opaque(), code, call))
        .<AbstractValue>map(
            element -> call.state().reference(Sequence.ofJust(List.of(element)).opened()))
        .orElseGet(() ->
            AbstractValue.derivedFrom(
                call.method().equals("values") ? anyObject().sources() : Set.of()));
  }

  /** A map of functions or strategies: whichever of them an unknown key selects is in view. */
  private Optional<AbstractValue> oneOfTheCode(AbstractValue key) {
    List<AbstractValue> values =
        Stream.concat(
                map.knownOthers(),
                map.entries().values().stream()
                    .filter(any -> key.text().isEmpty())
                    .map(Entry::value))
            .toList();
    boolean onlyCode =
        !values.isEmpty()
            && values.stream()
                .allMatch(value ->
                    !call.state().objects(value, Closure.class).isEmpty()
                        || (map.complete() && MapKeys.isCode(value, call.state())));
    return onlyCode ? Optional.of(Sequences.anyOf(values, call.state())) : Optional.empty();
  }

  /**
   * An object such as a loaded entity keeps its origin in a map, so that a change of it is seen.
   */
  private AbstractValue anyObject() {
    List<AbstractValue> objects =
        map.knownOthers()
            .map(held -> KeyedStrategies.plain(held, call.state()))
            .filter(value -> value.typeIfOpaque().flatMap(JavaType::symbol).isPresent())
            .toList();
    List<Optional<JavaType>> types =
        objects.stream().map(AbstractValue::typeIfOpaque).distinct().toList();
    return types.size() == 1 && map.entries().isEmpty()
        ? new AbstractValue.Opaque(types.get(0), AbstractValue.union(objects))
        : map.quantity().orElseGet(AbstractValue::opaque);
  }
}
