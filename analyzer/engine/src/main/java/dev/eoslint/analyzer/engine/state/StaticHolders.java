package dev.eoslint.analyzer.engine.state;

import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.state.HeapObject.Instance;
import dev.eoslint.analyzer.symbols.TypeSymbol;
import java.util.Map;
import java.util.Optional;

/**
 * Finds or creates the synthetic heap object that holds the static fields of a class. An abstract
 * state has at most one for each class.
 */
public final class StaticHolders {
  private StaticHolders() {}

  /** Returns the id of the holder of {@code type}, if one was seen. */
  public static Optional<Integer> known(TypeSymbol type, State state) {
    return state.singleton(nameOf(type));
  }

  /** Returns the holder of {@code type}, which starts without fields. */
  public static AbstractValue of(TypeSymbol type, State state) {
    Optional<Integer> known = known(type, state);
    if (known.isPresent()) {
      return new AbstractValue.Reference(known.get());
    }
    AbstractValue.Reference holder =
        state.reference(new Instance(type, Map.of(), Optional.empty()));
    state.rememberSingleton(nameOf(type), holder.id());
    return holder;
  }

  public static boolean isOne(int id, State state) {
    return state
        .object(id, Instance.class)
        .flatMap(object -> known(object.type(), state))
        .filter(holder -> holder == id)
        .isPresent();
  }

  private static String nameOf(TypeSymbol type) {
    return "static " + type.qualifiedName();
  }
}
