package dev.eoslint.analyzer.engine.jdk;

import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.spi.Invocation;
import dev.eoslint.analyzer.engine.spi.LibrarySemantics;
import dev.eoslint.analyzer.engine.state.Listing;
import dev.eoslint.analyzer.engine.state.Sequences;
import dev.eoslint.analyzer.engine.state.State;
import dev.eoslint.analyzer.knowledge.names.LibraryName;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Models {@code Map.Entry} objects, such as {@code Map.entry(key, value)}, and {@code collect} on a
 * stream of known entries, which it processes one by one.
 */
public final class MapEntries implements LibrarySemantics {
  static final String KEY = "key";
  static final String VALUE = "value";

  /** Returns a new entry. */
  public static AbstractValue create(AbstractValue key, AbstractValue value, Invocation call) {
    return call.newObject(Sequences.ENTRY, Map.of(KEY, key, VALUE, value));
  }

  static AbstractValue keyOf(AbstractValue entry, State state) {
    return state.attribute(entry, KEY).orElseGet(AbstractValue::opaque);
  }

  static AbstractValue valueOf(AbstractValue entry, State state) {
    return state.attribute(entry, VALUE).orElseGet(AbstractValue::opaque);
  }

  static List<AbstractValue> pairOf(AbstractValue entry, State state) {
    return List.of(keyOf(entry, state), valueOf(entry, state));
  }

  @Override
  public boolean knowsType(String qualifiedName) {
    return qualifiedName.startsWith("java.util.AbstractMap")
        || qualifiedName.equals(Sequences.ENTRY);
  }

  @Override
  public Optional<AbstractValue> call(Invocation call) {
    if (call.arguments().size() == 2
        && LibraryName.ENTRY_FACTORY.matches(call.typeName() + "." + call.method())) {
      return Optional.of(create(call.argumentOrOpaque(0), call.argumentOrOpaque(1), call));
    }
    return switch (call.method()) {
      case "getKey" -> call.receiverAttribute(KEY).filter(any -> call.isOn(Sequences.ENTRY));
      case "getValue" -> call.receiverAttribute(VALUE).filter(any -> call.isOn(Sequences.ENTRY));
      case "collect" ->
          entriesOf(call)
              .filter(any -> MapCollectors.isCollecting(call))
              .map(entries -> MapCollectors.collectEach(Listing.ordered(entries), call));
      default -> Optional.empty();
    };
  }

  private static Optional<List<AbstractValue>> entriesOf(Invocation call) {
    return call.receiver()
        .map(stream -> Sequences.entries(stream, call.state()))
        .filter(entries -> !entries.isEmpty());
  }
}
