package dev.eoslint.analyzer.dialect.kafka.transaction;

import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.state.HeapObject;
import dev.eoslint.analyzer.engine.state.State;
import dev.eoslint.analyzer.engine.typestate.Flag;
import java.util.Optional;

/** Compares the flags that a path has tested with the defaults of the variables that they hold. */
public final class FlagDefaults {
  private FlagDefaults() {}

  /** Returns whether the path to {@code state} is only taken if some default is overridden. */
  public static boolean areOverridden(State state) {
    return state.protocol().assumptions().entrySet().stream()
        .anyMatch(tested ->
            valueOf(tested.getKey(), state)
                .flatMap(value -> value.asValue().textByDefault())
                .filter(Boolean.toString(!tested.getValue())::equals)
                .isPresent());
  }

  private static Optional<AbstractValue> valueOf(Flag flag, State state) {
    if (!(flag.aspect() instanceof Flag.Holds)) {
      return Optional.empty();
    } else if (flag.local()) {
      return state.variable(flag.name()).filter(any -> state.localFlag(flag.name()).equals(flag));
    }
    return state
        .object(flag.owner(), HeapObject.Instance.class)
        .map(owner -> owner.fields().get(flag.name()));
  }
}
