package dev.eoslint.analyzer.engine.state;

import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.domain.Scalars;
import dev.eoslint.analyzer.engine.state.HeapObject.Closure;
import dev.eoslint.analyzer.engine.state.HeapObject.Instance;
import dev.eoslint.analyzer.engine.state.HeapObject.LibraryObject;
import dev.eoslint.analyzer.engine.state.HeapObject.Sequence;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Marks heap objects as escaped, so that the interpreter stops relying on their contents. An
 * escaped object can change unnoticed: through an alias that is no longer tracked, on another
 * thread, or while an earlier record was processed.
 */
public final class Escapes {
  private final State state;
  private final Sharing sharing;
  private final boolean collections;
  private final Set<Integer> seen = new HashSet<>();

  private Escapes(State state, Sharing sharing, boolean collections) {
    this.state = state;
    this.sharing = sharing;
    this.collections = collections;
  }

  /**
   * Says that the project's code can get at {@code value}, and all that it holds, as at an unknown
   * value.
   */
  public static void escape(AbstractValue value, State state) {
    new Escapes(state, Sharing.SHARED, true).mark(value);
  }

  /** Says that an unknown library has {@code value}, and may fill it by reflection. */
  public static void expose(AbstractValue value, State state) {
    new Escapes(state, Sharing.EXPOSED, true).mark(value);
  }

  /** Like {@link #escape}, but leaves the collections as they are. */
  public static void share(AbstractValue value, State state) {
    new Escapes(state, Sharing.SHARED, false).mark(value);
  }

  /** Says that {@code value} is put into {@code holder}, through which it escapes if that has. */
  public static void storedIn(AbstractValue holder, AbstractValue value, State state) {
    if (holder.alternatives().stream().anyMatch(AbstractValue.Opaque.class::isInstance)) {
      escape(value, state);
    } else if (state.objects(holder, HeapObject.class).stream().anyMatch(Escapes::mayHaveEscaped)) {
      share(value, state);
    }
  }

  private static boolean mayHaveEscaped(HeapObject object) {
    return (object instanceof Instance instance && instance.sharing() != Sharing.NONE)
        || (object instanceof Sequence sequence && !sequence.complete())
        || (object instanceof ConfigMap map && map.hasEscaped());
  }

  /**
   * Says that {@code function} runs at another time than it is analyzed, when the objects that it
   * names may have changed.
   */
  public static void shareCaptured(AbstractValue function, State state) {
    share(function, state);
    for (Closure closure : state.objects(function, Closure.class)) {
      share(closure.self(), state);
      closure.captured().values().forEach(value -> share(value, state));
    }
  }

  /**
   * Lets {@code state} see that code, which has run on its fork {@code task}, changes objects at
   * some time.
   */
  public static void afterTask(State task, State state) {
    task.objectsBeside(state)
        .forEach((id, changed) ->
            state
                .object(id)
                .filter(own -> !own.equals(changed))
                .ifPresent(own ->
                    new Escapes(state, Sharing.SHARED, !(own instanceof Instance))
                        .mark(new AbstractValue.Reference(id))));
  }

  private void mark(AbstractValue value) {
    for (int id : value.references()) {
      if (seen.add(id)) {
        state.object(id).ifPresent(object -> mark(id, object));
      }
    }
  }

  private void mark(int id, HeapObject object) {
    if (object instanceof Instance instance) {
      // What lives as long as the program is shared from its start.
      boolean longLived = instance.creation().isEmpty() || instance.constant().isPresent();
      if (instance.sharing() == Sharing.NONE || (collections && !longLived)) {
        state.update(id, instance.sharedAs(sharing));
        instance
            .fields()
            .forEach((name, value) -> {
              if (!name.equals(Instance.OUTER) || instance.type().outer().isPresent()) {
                mark(value);
              }
            });
      }
      return;
    }
    if (collections && object instanceof Sequence sequence) {
      state.update(id, sequence.escaped());
      sequence
          .listing()
          .flatMap(Listing::map)
          .map(AbstractValue.Reference::new)
          .ifPresent(this::mark);
    } else if (collections && object instanceof ConfigMap map) {
      state.update(id, map.escaped());
    } else if (object instanceof LibraryObject library) {
      if (!library.type().name().startsWith("java.")) {
        return;
      } else if (collections && library.type().name().startsWith("java.lang.String")) {
        state.update(
            id,
            library.mapValues(
                text -> Scalars.concatenation(List.of(text, AbstractValue.opaque()))));
      }
    }
    Sources.parts(object).forEach(this::mark);
  }
}
