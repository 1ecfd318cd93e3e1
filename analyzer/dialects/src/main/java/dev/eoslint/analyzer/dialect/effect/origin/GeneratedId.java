package dev.eoslint.analyzer.dialect.effect.origin;

import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.state.State;
import dev.eoslint.analyzer.engine.typestate.PathFact;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Labels the id that a store has given to an object in this run. A retry that inserts again gets
 * another.
 *
 * @param entity the simple name of the object's class
 * @param call the save, for messages
 */
public record GeneratedId(String entity, String call) implements PathFact {

  /** Returns such an id. */
  public AbstractValue create(State state) {
    return AbstractValue.derivedFrom(Set.of(state.addFact(this)));
  }

  /** Returns whether a value comes from such an id, as the row of a lookup by it does. */
  public static boolean isIn(AbstractValue value, State state) {
    return among(value.sources(), state).findAny().isPresent();
  }

  /** Returns the labels among {@code sources}. */
  public static Stream<GeneratedId> among(Set<Integer> sources, State state) {
    return sources.stream()
        .sorted()
        .flatMap(source -> state.statuses(source, GeneratedId.class).stream());
  }

  /**
   * Returns the origins of the key of a new row or document, for which such an id is new in a
   * retry. That does not hold for a copy of the object itself, nor if a query may have given the
   * id.
   *
   * @param known the origins of {@code key} for any other use
   * @param entity the simple name of the stored class; empty if it is not known
   */
  public static ValueOrigins inKey(
      ValueOrigins known, Set<Integer> key, String entity, State state) {
    if (known.changesOnRetry() || known.parts().contains(Origin.STORED)) {
      return known;
    }
    return among(key, state)
        .filter(id -> !id.entity.equals(entity))
        .findFirst()
        .map(id -> ValueOrigins.generatedBy(id.call))
        .orElse(known);
  }

  static boolean labels(int source, State state) {
    return !state.statuses(source, GeneratedId.class).isEmpty();
  }
}
