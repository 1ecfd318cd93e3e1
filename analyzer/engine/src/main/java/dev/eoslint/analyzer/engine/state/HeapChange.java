package dev.eoslint.analyzer.engine.state;

import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.state.HeapObject.Instance;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.IntPredicate;

/**
 * The difference that a piece of code made to the abstract heap, which can be replayed in another
 * state without interpreting the code again. Method summaries and cached beans use it. The replay
 * of a summary allocates anew the objects that the code created.
 */
public final class HeapChange {

  private final State before;
  private final State after;
  private final IntPredicate statics;
  private final Map<Integer, HeapObject> changed;
  private final Map<Integer, String> names = new HashMap<>();

  /**
   * Takes the states around the code. Neither may change afterwards.
   *
   * @param statics tells the objects that hold static fields, which outlive all code
   */
  public HeapChange(State before, State after, IntPredicate statics) {
    this.statics = statics;
    this.before = before;
    this.after = after;
    this.changed = after.objectsBeside(before);
    after.singletons().forEach((name, id) -> names.merge(id, name, HeapChange::first));
  }

  private static String first(String one, String other) {
    return one.compareTo(other) <= 0 ? one : other;
  }

  /** Returns the ids of the objects that outlive the code and that it made, changed or returned. */
  public Set<Integer> footprint(AbstractValue result) {
    Set<Integer> found = new TreeSet<>();
    Deque<Integer> open = new ArrayDeque<>(result.references());
    changed.keySet().stream().filter(this::outlives).forEach(open::add);
    while (!open.isEmpty()) {
      int id = open.remove();
      if (found.add(id) && changed.containsKey(id)) {
        Sources.held(changed.get(id)).forEach(part -> open.addAll(part.references()));
      }
    }
    return found;
  }

  private boolean outlives(int id) {
    return before.object(id).isPresent() || statics.test(id);
  }

  /**
   * Adds what the code has made of {@code result} to another path of the same execution, under the
   * same ids. Returns false, and changes nothing, if that path has its own version of a part.
   */
  public boolean transplant(AbstractValue result, State target) {
    Set<Integer> parts = footprint(result);
    boolean fits =
        target.isOfSameExecution(after)
            && parts.stream()
                .allMatch(id ->
                    changed.containsKey(id)
                        ? statics.test(id) || isNewTo(target, id)
                        : target.object(id).isPresent());
    if (fits) {
      for (int id : parts) {
        if (isNewTo(target, id)) {
          target.update(id, after.object(id).orElseThrow());
          Optional.ofNullable(names.get(id)).ifPresent(name -> target.rememberSingleton(name, id));
          if (!after.statuses(id).isEmpty()) {
            target.setStatuses(id, after.statuses(id));
          }
        }
      }
    }
    return fits;
  }

  private boolean isNewTo(State target, int id) {
    return target.object(id).isEmpty()
        && Optional.ofNullable(names.get(id)).flatMap(target::singleton).isEmpty();
  }

  /**
   * Makes the change in {@code target}, and returns what {@code result} is there.
   *
   * @param counterparts the objects of {@code target} that take the place of the code's inputs
   */
  public AbstractValue applyTo(
      State target, AbstractValue result, Map<Integer, Integer> counterparts) {
    Replay replay = new Replay(target, counterparts);
    changed.keySet().stream().filter(this::outlives).sorted().forEach(replay::change);
    return replay.value(result);
  }

  private final class Replay {

    private final State target;
    private final Map<Integer, Integer> ids;
    private final Set<Integer> inputs;
    private final Set<Integer> copied = new HashSet<>();

    Replay(State target, Map<Integer, Integer> ids) {
      this.target = target;
      this.ids = new HashMap<>(ids);
      this.inputs = ids.keySet();
    }

    void change(int id) {
      int own = counterpart(id);
      if (!copied.contains(id)) {
        HeapObject present = target.object(own).orElseThrow();
        target.update(own, merged(present, id));
      }
    }

    private HeapObject merged(HeapObject present, int id) {
      Optional<HeapObject> old = before.object(id);
      HeapObject changedTo = after.object(id).orElseThrow();
      if (present instanceof Instance instance && changedTo instanceof Instance source) {
        Map<String, AbstractValue> earlier =
            old.orElse(null) instanceof Instance known ? known.fields() : Map.of();
        Map<String, AbstractValue> fields = new LinkedHashMap<>(instance.fields());
        source
            .fields()
            .forEach((name, value) -> {
              // A field gets its first value when it is first read, which the target may have
              // done.
              boolean assigned = earlier.containsKey(name) && !value.equals(earlier.get(name));
              if (assigned || !(earlier.containsKey(name) || fields.containsKey(name))) {
                fields.put(name, value(value));
              }
            });
        return new Instance(instance.type(), fields, instance.creation());
      } else if (old.isEmpty()) {
        return present;
      }
      HeapObject replayed = changedTo.mapValues(this::value);
      if (!inputs.contains(id) && !present.equals(old.get())) {
        return HeapObject.join(present, replayed);
      }
      // A missing setting is reported where this map begins, and not the one of the earlier call.
      return present instanceof ConfigMap own && replayed instanceof ConfigMap map
          ? new ConfigMap(
              map.entries(), map.complete(), map.others(), own.beginning(), map.unseen())
          : replayed;
    }

    AbstractValue value(AbstractValue value) {
      if (value instanceof AbstractValue.Reference reference) {
        return new AbstractValue.Reference(counterpart(reference.id()));
      } else if (value instanceof AbstractValue.Choice choice) {
        return AbstractValue.join(choice.alternatives().stream().map(this::value).toList());
      }
      return value;
    }

    private int counterpart(int id) {
      Integer known = ids.get(id);
      if (known != null) {
        return known;
      }
      Optional<String> name = Optional.ofNullable(names.get(id));
      boolean same =
          target.isOfSameExecution(before)
              && before.object(id).isPresent()
              && target.object(id).isPresent();
      return same ? id : name.flatMap(target::singleton).orElseGet(() -> copy(id, name));
    }

    private int copy(int id, Optional<String> name) {
      HeapObject object = after.object(id).orElseThrow();
      int own = target.allocate(object);
      ids.put(id, own);
      copied.add(id);
      name.ifPresent(singleton -> target.rememberSingleton(singleton, own));
      target.update(own, object.mapValues(this::value));
      return own;
    }
  }
}
