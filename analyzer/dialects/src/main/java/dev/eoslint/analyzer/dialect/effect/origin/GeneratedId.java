package dev.eoslint.analyzer.dialect.effect.origin;

import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.state.State;
import dev.eoslint.analyzer.engine.typestate.PathFact;
import java.util.Set;

/**
 * Labels the id that a store has given to an object in this run. A retry that inserts again gets
 * another.
 */
public record GeneratedId() implements PathFact {
  /** Returns such an id. */
  public static AbstractValue create(State state) {
    return AbstractValue.derivedFrom(Set.of(state.addFact(new GeneratedId())));
  }

  /** Returns whether a value comes from such an id, as the row of a lookup by it does. */
  public static boolean isIn(AbstractValue value, State state) {
    return value.sources().stream().anyMatch(source -> labels(source, state));
  }

  static boolean labels(int source, State state) {
    return !state.statuses(source, GeneratedId.class).isEmpty();
  }
}
