package dev.eoslint.analyzer.engine.jdk;

import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.domain.Frame;
import dev.eoslint.analyzer.engine.query.Syntax;
import dev.eoslint.analyzer.engine.spi.Engine.Timing;
import dev.eoslint.analyzer.engine.spi.Invocation;
import dev.eoslint.analyzer.engine.state.ConfigMap;
import dev.eoslint.analyzer.engine.state.HeapObject;
import dev.eoslint.analyzer.engine.state.HeapObject.LibraryObject;
import dev.eoslint.analyzer.engine.state.Listing;
import dev.eoslint.analyzer.engine.state.Listing.Item;
import dev.eoslint.analyzer.engine.state.Listing.Presence;
import dev.eoslint.analyzer.engine.state.State;
import dev.eoslint.analyzer.ir.Expression;
import dev.eoslint.analyzer.ir.Statement;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.model.UnseenInput;
import dev.eoslint.analyzer.symbols.JavaType;
import dev.eoslint.analyzer.symbols.TypedExpression;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Models {@code Collectors.toMap} and its variants: it runs the key, value and merge functions on
 * the elements of a stream, and builds the resulting abstract map.
 */
final class MapCollectors {

  private static final String COLLECTORS = "java.util.stream.Collectors";
  private static final String COLLECTOR = "java.util.stream.Collector";
  private static final Set<String> TO_MAP = Set.of("toMap", "toUnmodifiableMap", "toConcurrentMap");
  private static final String KEY = "key";
  private static final String VALUE = "value";
  private static final String MERGE = "merge";
  private static final String FACTORY = "factory";
  private static final String FINISHER = "finisher";

  /** The type that stands for the result of {@code Function.identity()}. */
  static final JavaType IDENTITY = JavaType.library("identity function");

  private MapCollectors() {}

  /** Returns whether a call creates such a collector. */
  static boolean creates(Invocation invocation) {
    return (invocation.isOn(COLLECTORS)
            ? TO_MAP.contains(invocation.method())
            : invocation.method().equals("toImmutableMap"))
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
            invocation.argumentOrOpaque(2),
            FACTORY,
            invocation.argument(3).orElseGet(AbstractValue.Null::new)));
  }

  /** Returns the collector that {@code collectingAndThen} makes of such a collector. */
  static Optional<AbstractValue> withFinisher(Invocation invocation) {
    return collector(invocation)
        .filter(inner ->
            invocation.calls(COLLECTORS, "collectingAndThen")
                && inner.attribute(FINISHER).isEmpty())
        .map(inner ->
            invocation.state().reference(inner.with(FINISHER, invocation.argumentOrOpaque(1))));
  }

  private static AbstractValue finished(
      ConfigMap map, LibraryObject collector, Invocation invocation) {
    AbstractValue collected = invocation.state().reference(map);
    return collector
        .attribute(FINISHER)
        .map(finisher -> invocation.run(finisher, List.of(collected), Timing.IN_PLACE))
        .orElse(collected);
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
    if (KeyedStrategies.mayBeOne(element, frame)
        && value.equals(element)
        && isIdentity(collector.attribute(VALUE).orElseThrow(), invocation.state())) {
      value = KeyedStrategies.of(value, collector.attribute(KEY).orElseThrow(), invocation.state());
    }
    ConfigMap empty = ConfigMap.empty();
    return finished(
        empty.withOther(value).lostAt(UnseenInput.at(invocation.site()), empty),
        collector,
        invocation);
  }

  private static boolean isIdentity(AbstractValue function, State state) {
    return function.typeIfOpaque().filter(IDENTITY::equals).isPresent()
        || state
            .object(function, HeapObject.Closure.class)
            .filter(closure ->
                closure.code() instanceof Expression.Lambda lambda
                    && lambda.body() instanceof Statement.ExpressionStatement body
                    && lambda.parameters().stream()
                        .anyMatch(new TypedExpression(body.expression(), closure.in())::names))
            .isPresent();
  }

  /** Returns the map that exactly these elements are collected into. */
  static AbstractValue collectEach(Listing elements, Invocation invocation) {
    LibraryObject collector = collector(invocation).orElseThrow();
    State state = invocation.state();
    AbstractValue factory = collector.attribute(FACTORY).orElseThrow();
    ConfigMap map =
        factory instanceof AbstractValue.Null
            ? ConfigMap.empty()
            : MapSemantics.copyOf(invocation.run(factory, List.of(), Timing.IN_PLACE), invocation);
    Map<String, Integer> ranks = new HashMap<>();
    for (Item item : elements.items()) {
      AbstractValue key = run(collector, KEY, item.value(), invocation.frame(), invocation);
      AbstractValue value = run(collector, VALUE, item.value(), invocation.frame(), invocation);
      Optional<String> name = MapKeys.name(key, state);
      Optional<ConfigMap.Entry> earlier = name.map(map.entries()::get);
      boolean inAnyOrder =
          name.map(text -> ranks.put(text, item.rank())).equals(Optional.of(item.rank()));
      AbstractValue merged =
          earlier
              .map(first -> merged(first, value, inAnyOrder, collector, invocation))
              .orElse(value);
      ConfigMap after =
          merged instanceof AbstractValue.Null && earlier.isPresent()
              ? map.without(name.orElseThrow())
              : earlier
                      .filter(first -> !first.conditional() && first.value().equals(merged))
                      .isPresent()
                  ? map
                  : MapSemantics.put(
                      map, key, merged, siteOf(item.value(), key, merged, invocation), state);
      map = item.presence() == Presence.ONCE ? after : (ConfigMap) HeapObject.join(map, after);
    }
    return finished(map.beginningAt(invocation.site()), collector, invocation);
  }

  /** Where the constants of {@code Map.entry(Keys.ID, Values.ID)} meet, they become a setting. */
  private static Site siteOf(
      AbstractValue element, AbstractValue key, AbstractValue value, Invocation invocation) {
    Site written = MapKeys.siteOfEntry(key, value, invocation);
    return invocation
        .state()
        .object(element, LibraryObject.class)
        .flatMap(LibraryObject::creation)
        .filter(pair -> written.isInCode() && !pair.contains(written))
        .filter(pair ->
            Syntax.expressionsAround(pair, invocation.frame()).stream()
                .anyMatch(code -> code.site().equals(pair) && code.arguments().size() == 2))
        .orElse(written);
  }

  /** The third argument decides between two values of one key, and may keep the first. */
  private static AbstractValue merged(
      ConfigMap.Entry first,
      AbstractValue second,
      boolean inAnyOrder,
      LibraryObject collector,
      Invocation invocation) {
    AbstractValue merge = collector.attribute(MERGE).orElseThrow();
    List<AbstractValue> results = new ArrayList<>();
    results.add(invocation.run(merge, List.of(first.value(), second), Timing.IN_PLACE));
    if (inAnyOrder) {
      results.add(invocation.run(merge, List.of(second, first.value()), Timing.IN_PLACE));
    }
    if (!first.isPutOnAllPaths()) {
      results.add(second);
    }
    return AbstractValue.join(results);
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
        .run(
            given,
            List.of(element),
            invocation.state(),
            frame,
            invocation.engine().isExact() && frame.equals(invocation.frame())
                ? Timing.IN_PLACE
                : Timing.REPEATEDLY);
  }

  private static Optional<LibraryObject> collector(Invocation invocation) {
    return invocation
        .argumentAs(0, LibraryObject.class)
        .filter(object -> object.type().is(COLLECTOR));
  }
}
