package dev.eoslint.analyzer.engine.jdk;

import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.domain.ScalarType;
import dev.eoslint.analyzer.engine.domain.Scalars;
import dev.eoslint.analyzer.engine.spi.Engine.Timing;
import dev.eoslint.analyzer.engine.spi.Invocation;
import dev.eoslint.analyzer.engine.spi.LibrarySemantics;
import dev.eoslint.analyzer.engine.state.ConfigMap;
import dev.eoslint.analyzer.engine.state.ConfigMap.Entry;
import dev.eoslint.analyzer.engine.state.Escapes;
import dev.eoslint.analyzer.engine.state.HeapObject;
import dev.eoslint.analyzer.engine.state.HeapObject.Sequence;
import dev.eoslint.analyzer.engine.state.Listing;
import dev.eoslint.analyzer.engine.state.Listing.Item;
import dev.eoslint.analyzer.engine.state.Listing.Presence;
import dev.eoslint.analyzer.engine.state.Sequences;
import dev.eoslint.analyzer.engine.state.Sources;
import dev.eoslint.analyzer.engine.state.State;
import dev.eoslint.analyzer.model.UnseenInput;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

/**
 * Models {@code keySet()}, {@code values()} and {@code entrySet()} of an abstract map as
 * collections of its known entries. Changes through a view, such as {@code
 * keySet().removeIf(test)}, are applied to the map.
 */
final class MapViews implements LibrarySemantics {
  private static final Set<String> WITH_DEFAULTS = Set.of("stringPropertyNames", "propertyNames");

  /**
   * Returns the view that {@code call} asks of the map {@code id}, if its content can be listed.
   */
  static Optional<AbstractValue> view(int id, ConfigMap map, Invocation call) {
    boolean names = WITH_DEFAULTS.contains(call.method());
    return entries(names ? map : map.withoutDefaults(), call)
        .map(entries ->
            entries.items().stream().flatMap(entry -> part(entry, call).stream()).toList())
        .map(items -> {
          Sources.parts(map).forEach(value -> Escapes.escape(value, call.state()));
          Listing listing = new Listing(items, Optional.of(id).filter(any -> !names));
          return call.state().reference(listing.behind(Optional.empty()));
        });
  }

  private static Optional<Item> part(Item entry, Invocation call) {
    AbstractValue value = MapEntries.valueOf(entry.value(), call.state());
    AbstractValue part =
        switch (call.method()) {
          case "entrySet" -> entry.value();
          case "values" -> value;
          default -> MapEntries.keyOf(entry.value(), call.state());
        };
    boolean noText = ScalarType.of(value).isNumeric() || !value.references().isEmpty();
    return call.method().equals("stringPropertyNames") && noText
        ? Optional.empty()
        : Optional.of(new Item(part, entry.presence(), entry.rank(), entry.key()));
  }

  /**
   * Returns the entries of {@code map}, if any is known. What is not known comes after the entries
   * that it can replace, so a copy has the same doubts as its original.
   */
  static Optional<Listing> entries(ConfigMap map, Invocation call) {
    State state = call.state();
    boolean all = map.complete() && !map.hasEscaped();
    boolean known =
        call.engine().isWatched(state, call.frame())
            ? all && Sources.ofAll(Sources.parts(map), state).isEmpty()
            : all
                || !map.entries().isEmpty()
                || map.unseen().filter(input -> !input.merged()).isPresent();
    if (!known
        || map.entries().size() >= Listing.MOST
        || Sources.parts(map).stream().anyMatch(value -> Sources.holdsClient(value, state))) {
      return Optional.empty();
    }
    List<Item> items = new ArrayList<>(items(map, Entry::overridable, call));
    if (!map.complete()) {
      AbstractValue key =
          map.unseen()
              .map(input -> AbstractValue.opaque().returnedBy(input.site()))
              .orElseGet(AbstractValue::opaque);
      items.add(
          new Item(MapEntries.create(key, AbstractValue.opaque(), call), Presence.ANY_NUMBER, 0));
    }
    items.addAll(items(map, entry -> !entry.overridable(), call));
    return Optional.of(new Listing(items));
  }

  private static List<Item> items(ConfigMap map, Predicate<Entry> wanted, Invocation call) {
    return map.entries().entrySet().stream()
        .filter(each -> wanted.test(each.getValue()))
        .map(each -> {
          Entry entry = each.getValue();
          return new Item(
              MapEntries.create(
                  MapKeys.key(each.getKey(), entry.site(), call.state()),
                  Scalars.seenAt(entry.value(), entry.site()),
                  call),
              entry.isPutOnAllPaths() ? Presence.ONCE : Presence.PERHAPS,
              0,
              Optional.of(each.getKey()));
        })
        .toList();
  }

  @Override
  public Optional<AbstractValue> call(Invocation call) {
    if (call.method().equals("setValue") && call.arguments().size() == 1) {
      return setValue(call);
    }
    return call.receiverAs(Sequence.class)
        .flatMap(Sequence::listing)
        .flatMap(view -> view.map().flatMap(id -> onView(view, id, call)));
  }

  private static Optional<AbstractValue> onView(Listing view, int id, Invocation call) {
    if (!SequenceChanges.isOne(call)) {
      return Optional.empty();
    }
    Optional<AbstractValue> result =
        call.engine().exactly(call.site(), call.state(), () -> remove(view, id, call));
    if (result.isEmpty()) {
      change(id, map -> map.overwritten().escaped().lostAt(UnseenInput.at(call.site()), map), call);
    }
    return result;
  }

  private static Optional<AbstractValue> remove(Listing view, int id, Invocation call) {
    for (Item item : view.items()) {
      Optional<AbstractValue> removed = isRemoved(item.value(), call);
      if (removed.isEmpty()) {
        return Optional.empty();
      }
      item.key().ifPresent(key -> remove(id, key, removed.get(), call));
    }
    call.receivers()
        .forEach(
            each -> call.state().update(each, Listing.ordered(List.of()).asSequence().opened()));
    return Optional.of(AbstractValue.opaque());
  }

  /** Takes {@code key} out of the map {@code id} on the paths on which {@code test} holds. */
  static void remove(int id, String key, AbstractValue test, Invocation call) {
    if (!test.isKnown(false)) {
      change(
          id,
          map ->
              test.isKnown(true)
                  ? map.without(key)
                  : (ConfigMap) HeapObject.join(map, map.without(key)),
          call);
    }
  }

  private static Optional<AbstractValue> isRemoved(AbstractValue element, Invocation call) {
    Optional<List<AbstractValue>> given =
        Listing.of(call.argumentOrOpaque(0), call.state()).flatMap(Listing::certain);
    return switch (call.method()) {
      case "removeIf" ->
          Optional.of(call.run(call.argumentOrOpaque(0), List.of(element), Timing.IN_PLACE));
      case "removeAll", "retainAll" ->
          given
              .flatMap(all -> ElementTests.contains(all, element, call.state()))
              .map(among -> among == call.method().equals("removeAll"))
              .map(removed -> AbstractValue.known(removed.toString(), call.site()));
      default -> Optional.empty();
    };
  }

  /** An entry that is not told apart may be that of any map with a view. */
  private static Optional<AbstractValue> setValue(Invocation call) {
    State state = call.state();
    AbstractValue entry = call.receiver().orElseGet(AbstractValue::opaque);
    if (!call.isOn(Sequences.ENTRY) && call.type().isPresent()) {
      return Optional.empty();
    }
    for (int object : List.copyOf(state.objectIds())) {
      change(object, ConfigMap::recomputed, call);
      state
          .object(object, Sequence.class)
          .flatMap(Sequence::listing)
          .ifPresent(view -> view.map().ifPresent(id -> setValue(entry, view, id, call)));
    }
    state.setAttribute(entry, MapEntries.VALUE, call.argumentOrOpaque(0));
    return Optional.empty();
  }

  private static void setValue(AbstractValue entry, Listing view, int id, Invocation call) {
    if (entry instanceof AbstractValue.Reference) {
      view.items().stream()
          .filter(item -> item.value().equals(entry))
          .flatMap(item -> item.key().stream())
          .forEach(key ->
              change(id, map -> MapUpdates.revalued(map, key, call.argumentOrOpaque(0)), call));
    } else {
      change(id, ConfigMap::escaped, call);
    }
  }

  private static void change(int id, UnaryOperator<ConfigMap> change, Invocation call) {
    call.state()
        .object(id, ConfigMap.class)
        .ifPresent(map -> call.state().update(id, change.apply(map)));
  }
}
