package dev.eoslint.analyzer.engine.jdk;

import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.domain.ScalarType;
import dev.eoslint.analyzer.engine.spi.Invocation;
import dev.eoslint.analyzer.engine.state.ConfigMap;
import dev.eoslint.analyzer.engine.state.Escapes;
import dev.eoslint.analyzer.engine.state.HeapObject;
import dev.eoslint.analyzer.engine.state.HeapObject.LibraryObject;
import dev.eoslint.analyzer.engine.state.Listing;
import dev.eoslint.analyzer.engine.state.Listing.Item;
import dev.eoslint.analyzer.engine.state.Listing.Presence;
import dev.eoslint.analyzer.engine.state.Sequences;
import dev.eoslint.analyzer.engine.state.State;
import dev.eoslint.analyzer.model.UnseenInput;
import java.util.List;
import java.util.Optional;

/**
 * Models the constructors and static methods that create maps, such as {@code new HashMap<>(other)}
 * and {@code Map.of(key, value)}. Each gives a {@link ConfigMap} with the entries that are known.
 */
final class MapFactories {
  private MapFactories() {}

  static AbstractValue create(Invocation invocation) {
    Optional<AbstractValue> source =
        invocation.argument(0).filter(argument -> !isCapacity(argument));
    if (source.isEmpty()) {
      return made(ConfigMap.empty(), invocation);
    }
    ConfigMap copy = MapSemantics.copyOf(source.get(), invocation);
    if (invocation.isOn("java.util.Properties")) {
      return made(
          ConfigMap.of(source.get(), invocation.state()).orElse(copy).asDefaults(), invocation);
    }
    // The argument may be a comparator that takes different keys for the same.
    return made(
        invocation.isOn("java.util.TreeMap") && !copy.complete() ? copy.escaped() : copy,
        invocation);
  }

  private static boolean isCapacity(AbstractValue argument) {
    return argument.text().isPresent()
        || ScalarType.of(argument).isNumeric()
        || argument.typeIfOpaque().filter(type -> type.is("int")).isPresent();
  }

  private static AbstractValue made(ConfigMap map, Invocation invocation) {
    return invocation.state().reference(map.beginningAt(invocation.site()));
  }

  static Optional<AbstractValue> staticCall(String type, Invocation invocation) {
    return switch (type + "." + invocation.method()) {
      case "java.util.Map.of", "com.google.common.collect.ImmutableMap.of" ->
          Optional.of(mapOf(invocation));
      case "java.util.Map.ofEntries",
          "com.google.common.collect.ImmutableMap.ofEntries",
          "org.apache.kafka.common.utils.Utils.mkMap" ->
          Optional.of(mapOfEntries(invocation));
      case "java.util.Map.copyOf",
          "com.google.common.collect.ImmutableMap.copyOf",
          "org.apache.kafka.common.utils.Utils.mkProperties" ->
          invocation
              .argument(0)
              .map(source -> made(MapSemantics.copyOf(source, invocation), invocation));
      case "com.google.common.collect.Maps.fromProperties",
          "org.apache.kafka.common.utils.Utils.propsToMap",
          "org.apache.kafka.common.utils.Utils.propsToStringMap" ->
          invocation
              .argument(0)
              .map(source ->
                  made(
                      ConfigMap.of(source, invocation.state())
                          .map(ConfigMap::withDefaultsAsOwn)
                          .orElseGet(() -> ConfigMap.unknown(source, invocation.site())),
                      invocation));
      case "java.util.Collections.unmodifiableMap", "java.util.Collections.synchronizedMap" ->
          invocation
              .argument(0)
              .map(viewed ->
                  viewed instanceof AbstractValue.Reference
                      ? viewed
                      : made(MapSemantics.copyOf(viewed, invocation), invocation));
      case "com.google.common.collect.Maps.newHashMap",
          "com.google.common.collect.Maps.newLinkedHashMap" ->
          Optional.of(create(invocation));
      case "java.util.Collections.emptyMap" -> Optional.of(made(ConfigMap.empty(), invocation));
      case "java.util.Collections.singletonMap" -> Optional.of(mapOf(invocation));
      default -> Optional.empty();
    };
  }

  private static AbstractValue mapOf(Invocation invocation) {
    ConfigMap map = ConfigMap.empty();
    List<AbstractValue> arguments = invocation.arguments();
    for (int index = 0; index + 1 < arguments.size(); index += 2) {
      Escapes.share(arguments.get(index), invocation.state());
      map =
          MapSemantics.put(
              map,
              arguments.get(index),
              arguments.get(index + 1),
              MapSemantics.entrySite(
                  arguments.get(index), arguments.get(index + 1), invocation.site()),
              invocation.state());
    }
    return made(map, invocation);
  }

  /** A single array stands for its elements. */
  private static AbstractValue mapOfEntries(Invocation invocation) {
    Listing entries =
        Listing.of(invocation.argumentOrOpaque(0), invocation.state())
            .orElseGet(() -> Listing.ordered(invocation.arguments()));
    return made(withEntries(ConfigMap.empty(), entries, invocation), invocation);
  }

  /** Returns {@code map} after each of {@code entries} was put. */
  static ConfigMap withEntries(ConfigMap map, Listing entries, Invocation invocation) {
    State state = invocation.state();
    ConfigMap filled = map;
    for (Item item : entries.items()) {
      Optional<LibraryObject> entry =
          state
              .object(item.value(), LibraryObject.class)
              .filter(object -> object.type().is(Sequences.ENTRY));
      ConfigMap after =
          entry.isPresent()
              ? MapSemantics.put(
                  filled,
                  MapEntries.keyOf(item.value(), state),
                  MapEntries.valueOf(item.value(), state),
                  entry.get().creation().orElseGet(invocation::site),
                  state)
              : filled
                  .incomplete()
                  .lostAt(
                      UnseenInput.at(item.value().lostAt().orElseGet(invocation::site)), filled);
      filled =
          item.presence() == Presence.ONCE ? after : (ConfigMap) HeapObject.join(filled, after);
    }
    return filled;
  }
}
