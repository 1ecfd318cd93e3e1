package dev.eoslint.analyzer.engine.jdk;

import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.domain.ScalarType;
import dev.eoslint.analyzer.engine.spi.Engine.Timing;
import dev.eoslint.analyzer.engine.spi.Invocation;
import dev.eoslint.analyzer.engine.state.ConfigMap;
import dev.eoslint.analyzer.engine.state.Listing;
import dev.eoslint.analyzer.engine.state.Listing.Item;
import dev.eoslint.analyzer.engine.state.State;
import dev.eoslint.analyzer.engine.state.StateComparison;
import java.util.List;
import java.util.Optional;

/**
 * Models {@code merge}, {@code compute}, {@code computeIfPresent} and {@code replaceAll} on an
 * abstract map whose old values are known, by running the given function on them.
 */
record MapUpdates(ConfigMap map, Invocation call) {
  /** Returns the map after {@code merge}, {@code compute} or {@code computeIfPresent}. */
  Optional<ConfigMap> recomputed() {
    AbstractValue key = call.argumentOrOpaque(0);
    return MapKeys.name(key, call.state())
        .filter(name -> holdsSettings() && !ScalarType.of(key).isNumeric())
        .flatMap(
            name -> call.engine().exactly(call.site(), call.state(), () -> recomputed(key, name)));
  }

  private Optional<ConfigMap> recomputed(AbstractValue key, String name) {
    Optional<ConfigMap.Entry> entry =
        Optional.ofNullable(map.withoutDefaults().entries().get(name));
    if (entry
        .map(known -> known.conditional() || !(known.value() instanceof AbstractValue.Scalar))
        .orElse(!map.complete())) {
      return Optional.empty();
    } else if (entry.isEmpty() && call.method().equals("computeIfPresent")) {
      return Optional.of(map);
    }
    AbstractValue old = entry.map(ConfigMap.Entry::value).orElseGet(AbstractValue.Null::new);
    AbstractValue given = call.argumentOrOpaque(1);
    AbstractValue value;
    if (call.method().equals("merge")) {
      value =
          entry.isEmpty()
              ? given
              : call.run(call.argumentOrOpaque(2), List.of(old, given), Timing.IN_PLACE);
    } else {
      value = call.run(given, List.of(key, old), Timing.IN_PLACE);
    }
    if (value instanceof AbstractValue.Null) {
      return Optional.of(map.without(name));
    } else if (value.equals(old)) {
      return Optional.of(map);
    }
    // Any other result may be null, which removes the key.
    return Optional.of(value)
        .filter(AbstractValue.Scalar.class::isInstance)
        .map(scalar -> map.with(name, scalar, MapKeys.siteOfEntry(key, scalar, call)));
  }

  /** Returns the map after {@code replaceAll}. */
  Optional<ConfigMap> replaced() {
    return MapViews.entries(map.withoutDefaults(), call)
        .filter(entries -> !entries.items().isEmpty())
        .flatMap(
            entries -> call.engine().exactly(call.site(), call.state(), () -> replaced(entries)));
  }

  private Optional<ConfigMap> replaced(Listing entries) {
    State before = call.state().fork();
    ConfigMap changed = map;
    for (Item item : entries.items()) {
      AbstractValue value =
          call.run(
              call.argumentOrOpaque(0),
              MapEntries.pairOf(item.value(), call.state()),
              Timing.IN_PLACE);
      if (item.key().isPresent()) {
        changed = revalued(changed, item.key().get(), value);
      }
    }
    return Optional.of(changed).filter(any -> StateComparison.holds(before, before, call.state()));
  }

  /** Returns {@code map} with another value in the entry of {@code key}. */
  static ConfigMap revalued(ConfigMap map, String key, AbstractValue value) {
    return Optional.ofNullable(map.entries().get(key))
        .map(old ->
            map.with(
                key,
                new ConfigMap.Entry(
                    value, old.site(), old.spelling(), old.conditional(), old.overridable())))
        .orElse(map);
  }

  /** A map that has escaped, or that a task fills, may hold what earlier records have left. */
  private boolean holdsSettings() {
    return call.engine().isWatched(call.state(), call.frame())
        ? !map.hasEscaped() && call.frame().detachments() == 0
        : !map.hasEscaped() || !map.entries().isEmpty();
  }
}
