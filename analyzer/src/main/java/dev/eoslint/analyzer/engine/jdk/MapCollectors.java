package dev.eoslint.analyzer.engine.jdk;

import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.domain.Frame;
import dev.eoslint.analyzer.engine.spi.Engine.Timing;
import dev.eoslint.analyzer.engine.spi.Invocation;
import dev.eoslint.analyzer.engine.state.ConfigMap;
import dev.eoslint.analyzer.engine.state.HeapObject.LibraryObject;
import dev.eoslint.analyzer.symbols.JavaType;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** {@code Collectors.toMap}: the maps that streams are collected into. */
final class MapCollectors {

  private static final String COLLECTORS = "java.util.stream.Collectors";
  private static final String COLLECTOR = "java.util.stream.Collector";
  private static final Set<String> TO_MAP = Set.of("toMap", "toUnmodifiableMap", "toConcurrentMap");
  private static final String KEY = "key";
  private static final String VALUE = "value";
  private static final String MERGE = "merge";

  /** The type that stands for the result of {@code Function.identity()}. */
  static final JavaType IDENTITY = JavaType.library("identity function");

  private MapCollectors() {}

  /** Returns whether a call creates such a collector. */
  static boolean creates(Invocation invocation) {
    return invocation.isOn(COLLECTORS)
        && TO_MAP.contains(invocation.method())
        && invocation.arguments().size() >= 2;
  }

  /** Returns the collector that a call creates; its functions run when a stream is collected. */
  static AbstractValue create(Invocation invocation) {
    invocation.arguments().stream()
        .skip(2)
        .forEach(function -> invocation.run(function, List.of(), Timing.MAYBE));
    return invocation.newObject(
        COLLECTOR,
        Map.of(
            KEY,
            invocation.arguments().get(0),
            VALUE,
            invocation.arguments().get(1),
            MERGE,
            invocation.argumentOrOpaque(2)));
  }

  /** Returns whether a call collects a stream with such a collector. */
  static boolean isCollecting(Invocation invocation) {
    return invocation.method().equals("collect") && collector(invocation).isPresent();
  }

  /**
   * Returns the map that a stream is collected into.
   *
   * @param element what an element of the stream can be
   * @param frame where the functions run
   */
  static AbstractValue collect(AbstractValue element, Frame frame, Invocation invocation) {
    LibraryObject collector = collector(invocation).orElseThrow();
    run(collector, KEY, element, frame, invocation);
    AbstractValue value = run(collector, VALUE, element, frame, invocation);
    return invocation.state().reference(ConfigMap.empty().withOther(value));
  }

  /** Returns the map that exactly these elements are collected into. */
  static AbstractValue collectEach(List<AbstractValue> elements, Invocation invocation) {
    LibraryObject collector = collector(invocation).orElseThrow();
    ConfigMap map = ConfigMap.empty().beginningAt(invocation.site());
    for (AbstractValue element : elements) {
      AbstractValue key = run(collector, KEY, element, invocation.frame(), invocation);
      AbstractValue value = run(collector, VALUE, element, invocation.frame(), invocation);
      // The third argument decides between two values of one key, and may keep the first.
      Optional<ConfigMap.Entry> earlier = key.text().map(map.entries()::get);
      AbstractValue merged =
          earlier
              .map(
                  first ->
                      invocation.run(
                          collector.attribute(MERGE).orElseThrow(),
                          List.of(first.value(), value),
                          Timing.IN_PLACE))
              .orElse(value);
      map = MapSemantics.put(map, key, merged, invocation.site());
    }
    return invocation.state().reference(map);
  }

  private static AbstractValue run(
      LibraryObject collector,
      String function,
      AbstractValue element,
      Frame frame,
      Invocation invocation) {
    AbstractValue given = collector.attribute(function).orElseThrow();
    if (given.typeIfOpaque().filter(IDENTITY::equals).isPresent()) {
      return element;
    }
    return invocation
        .engine()
        .run(given, List.of(element), invocation.state(), frame, Timing.REPEATEDLY);
  }

  private static Optional<LibraryObject> collector(Invocation invocation) {
    return invocation
        .argumentAs(0, LibraryObject.class)
        .filter(object -> object.type().is(COLLECTOR));
  }
}
