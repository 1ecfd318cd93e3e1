package dev.eoslint.analyzer.engine.interpreter;

import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.state.HeapObject.Closure;
import dev.eoslint.analyzer.engine.state.HeapObject.Instance;
import dev.eoslint.analyzer.engine.state.HeapObject.Sequence;
import dev.eoslint.analyzer.engine.state.Sequences;
import dev.eoslint.analyzer.engine.state.Sources;
import dev.eoslint.analyzer.engine.state.State;
import dev.eoslint.analyzer.engine.state.Witnesses;
import java.util.List;
import java.util.Optional;

/**
 * Keeps the later rounds of a loop out of proofs if they would take the same element again. An
 * approximated loop gives each round a value that stands for any element. For a list with one
 * callback that is the callback each time, although a real run calls it once.
 */
final class LaterElements {

  private LaterElements() {}

  /** Notes a later round of a loop that runs over {@code collection}, or up to its end. */
  static void ofCollection(AbstractValue collection, State state) {
    if (!Witnesses.existIn(state)) {
      return;
    }
    Optional<Sequence> sequence = state.object(collection, Sequence.class);
    if (sequence.filter(known -> known.isExact() && known.elements().size() == 1).isPresent()) {
      Witnesses.doubt(state);
    } else {
      ofElement(
          sequence
              .map(Sequence::elements)
              .orElseGet(() -> List.of(Sequences.element(collection, state))),
          state);
    }
  }

  /** Notes a later round that gets one of {@code candidates}. */
  static void ofElement(List<AbstractValue> candidates, State state) {
    if (!Witnesses.existIn(state)) {
      return;
    }
    List<Integer> objects = AbstractValue.referencesOf(candidates).stream().distinct().toList();
    List<Object> origins =
        objects.stream().flatMap(id -> originOf(id, state).stream()).distinct().toList();
    // Two objects from one place show that a loop fills the collection.
    if (!origins.isEmpty() && origins.size() == objects.size()) {
      Witnesses.doubt(state);
    }
  }

  /** Returns where a function, a client or an object without the data of a record comes from. */
  private static Optional<Object> originOf(int id, State state) {
    AbstractValue value = new AbstractValue.Reference(id);
    if (Sources.holdsClient(value, state)) {
      return Optional.of(id);
    }
    return state
        .object(id, Closure.class)
        .<Object>map(function -> function.code().site())
        .or(() ->
            state
                .object(id, Instance.class)
                .filter(any -> Sources.of(value, state).isEmpty())
                .map(object -> List.of(object.type(), object.creation())));
  }
}
