package dev.eoslint.analyzer.engine.jdk;

import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.domain.Frame;
import dev.eoslint.analyzer.engine.spi.Invocation;
import dev.eoslint.analyzer.engine.state.ConfigMap;
import dev.eoslint.analyzer.engine.state.HeapObject;
import dev.eoslint.analyzer.engine.state.State;
import dev.eoslint.analyzer.symbols.JavaType;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Beans that start-up code has put into a map, each under a key that it tells itself, as {@code
 * toMap(Sender::channel, identity())} does. The map keeps the function, and only a lookup with a
 * constant runs it for each bean.
 */
public final class KeyedStrategies {

  private static final JavaType TYPE = JavaType.library("keyed strategy");
  private static final String STRATEGY = "strategy";
  private static final String KEY = "key of strategy";

  private KeyedStrategies() {}

  /** Returns whether start-up code knows {@code value} only by an abstract type of the project. */
  public static boolean mayBeOne(AbstractValue value, Frame frame) {
    return frame.isStartup()
        && value
            .typeIfOpaque()
            .flatMap(JavaType::symbol)
            .filter(
                type -> type.isInterface() || type.declaration().modifiers().contains("abstract"))
            .isPresent();
  }

  /** Returns what a map holds in place of {@code strategy}, whose key the function gives. */
  public static AbstractValue of(AbstractValue strategy, AbstractValue keyOf, State state) {
    return state.reference(
        new HeapObject.LibraryObject(
            TYPE, Optional.empty(), new TreeMap<>(Map.of(STRATEGY, strategy, KEY, keyOf))));
  }

  /** Returns the value that code has put, for one that a map holds. */
  static AbstractValue plain(AbstractValue held, State state) {
    return state.attribute(held, STRATEGY).orElse(held);
  }

  /** Returns the beans that can be under the key of this name, if the map holds nothing else. */
  static Optional<AbstractValue> under(String name, ConfigMap map, Invocation call) {
    if (!map.entries().isEmpty()
        || map.others().stream().anyMatch(held -> call.state().attribute(held, KEY).isEmpty())) {
      return Optional.empty();
    }
    List<AbstractValue> found =
        map.others().stream().flatMap(held -> under(name, held, call).stream()).toList();
    return found.size() == map.others().size()
        ? found.stream().reduce(AbstractValue::join)
        : Optional.empty();
  }

  private static Optional<AbstractValue> under(String name, AbstractValue held, Invocation call) {
    return call.engine()
        .narrowed(
            plain(held, call.state()),
            call.state().attribute(held, KEY).orElseThrow(),
            (key, state) -> MapKeys.name(key, state).map(name::equals).orElse(true),
            call.state(),
            call.frame());
  }
}
