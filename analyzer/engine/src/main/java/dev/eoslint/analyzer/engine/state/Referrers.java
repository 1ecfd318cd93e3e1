package dev.eoslint.analyzer.engine.state;

import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.domain.Locals;
import dev.eoslint.analyzer.engine.state.HeapObject.Closure;
import dev.eoslint.analyzer.engine.state.HeapObject.Instance;
import dev.eoslint.analyzer.engine.state.HeapObject.Sequence;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * An index of all references in an abstract state: from local variables, those of callers included,
 * and from heap objects, reachable or not. It answers aliasing questions, such as whether anything
 * still refers to a client.
 *
 * @param places the variables, fields and collections that hold references
 */
record Referrers(List<Place> places) {

  private static final int VARIABLE = -1;

  /**
   * A variable, field or collection that holds references.
   *
   * @param owner the object that it belongs to; no id of an object for a variable
   * @param references the objects that it can refer to
   * @param followed whether they can be given other names here
   */
  record Place(int owner, Set<Integer> references, boolean followed) {}

  static Referrers in(State state) {
    List<Place> places = new ArrayList<>();
    state.variables().values().forEach(value -> add(VARIABLE, List.of(value), true, places));
    Optional<Locals> caller = state.caller();
    while (caller.isPresent()) {
      Collection<AbstractValue> values = caller.get().variables().values();
      values.forEach(value -> add(VARIABLE, List.of(value), false, places));
      caller = caller.get().caller();
    }
    for (int id : state.objectIds()) {
      state.object(id).ifPresent(object -> add(id, object, places));
    }
    return new Referrers(List.copyOf(places));
  }

  private static void add(int id, HeapObject object, List<Place> places) {
    if (object instanceof Closure closure) {
      closure.captured().values().forEach(value -> add(id, List.of(value), false, places));
      add(id, List.of(closure.self()), false, places);
    } else if (object instanceof Sequence sequence) {
      add(id, sequence.elements(), true, places);
    } else {
      boolean followed = !(object instanceof ConfigMap);
      Sources.parts(object).forEach(part -> add(id, List.of(part), followed, places));
    }
  }

  private static void add(
      int owner, List<AbstractValue> values, boolean followed, List<Place> places) {
    Set<Integer> references = new TreeSet<>();
    values.forEach(value -> references.addAll(value.references()));
    if (!references.isEmpty()) {
      places.add(new Place(owner, references, followed));
    }
  }

  /**
   * Returns whether whatever refers to one of the objects can be any of them, and no list holds
   * them.
   */
  boolean holdOnlyTogether(Set<Integer> ids, State state) {
    return places.stream()
        .filter(place -> !Collections.disjoint(place.references(), ids))
        .allMatch(place ->
            place.references().equals(ids)
                && state.object(place.owner(), Sequence.class).isEmpty());
  }

  /**
   * Returns the places that code can still come to. A lambda or a builder that a constructor has
   * used and dropped refers to the new object, but nothing refers to it.
   */
  List<Place> inUse(State state) {
    Set<Integer> reached = new TreeSet<>(state.singletons().values());
    reached.add(VARIABLE);
    state.objectIds().stream()
        .filter(id -> state.object(id, Instance.class).filter(it -> !it.isCreated()).isPresent())
        .forEach(reached::add);
    int count = 0;
    while (count < reached.size()) {
      count = reached.size();
      places.stream()
          .filter(place -> reached.contains(place.owner()))
          .toList()
          .forEach(place -> reached.addAll(place.references()));
    }
    return places.stream().filter(place -> reached.contains(place.owner())).toList();
  }

  /** Returns whether anything refers to the object {@code id}. */
  boolean hold(int id) {
    return places.stream().anyMatch(place -> place.references().contains(id));
  }

  /** Returns whether every reference to the object {@code id} can be changed to another id. */
  boolean canRename(int id) {
    return places.stream().allMatch(place -> place.followed() || !place.references().contains(id));
  }
}
