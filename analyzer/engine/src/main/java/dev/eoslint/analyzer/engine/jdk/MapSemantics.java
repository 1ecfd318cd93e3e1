package dev.eoslint.analyzer.engine.jdk;

import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.domain.Frame;
import dev.eoslint.analyzer.engine.domain.ScalarType;
import dev.eoslint.analyzer.engine.domain.Selection;
import dev.eoslint.analyzer.engine.spi.Engine.Timing;
import dev.eoslint.analyzer.engine.spi.Invocation;
import dev.eoslint.analyzer.engine.spi.LibrarySemantics;
import dev.eoslint.analyzer.engine.state.ConfigMap;
import dev.eoslint.analyzer.engine.state.ConfigMap.Entry;
import dev.eoslint.analyzer.engine.state.Escapes;
import dev.eoslint.analyzer.engine.state.HeapObject;
import dev.eoslint.analyzer.engine.state.Sources;
import dev.eoslint.analyzer.engine.state.State;
import dev.eoslint.analyzer.knowledge.names.LibraryName;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.model.UnseenInput;
import dev.eoslint.analyzer.model.Value;
import dev.eoslint.analyzer.symbols.JavaType;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/**
 * Models the methods of {@code Map} and {@code Properties}, which is how the analysis learns the
 * settings of a Kafka client. It tracks the value of each key, and whether the map can hold other
 * keys.
 *
 * <p>A later put wins, an entry that is put on some paths only is conditional, and any change that
 * cannot be analyzed makes the map incomplete.
 */
final class MapSemantics implements LibrarySemantics {

  private static final Set<String> VIEWS = Set.of("entrySet", "keySet", "values");

  private static final Set<String> KEEPS_VALUES =
      Set.of("put", "setProperty", "putAll", "containsKey", "isEmpty", "size", "clear", "toString");

  @Override
  public Optional<AbstractValue> call(Invocation invocation) {
    String type = invocation.typeName();
    if (invocation.method().equals("<init>")) {
      return LibraryName.MODELED_MAP_CLASS.matches(type)
          ? Optional.of(MapFactories.create(invocation))
          : Optional.empty();
    } else if (invocation.receiver().isEmpty()) {
      return MapFactories.staticCall(type, invocation);
    }
    AbstractValue receiver = invocation.receiver().get();
    if (OptionalSemantics.unwraps(invocation)) {
      return Optional.empty();
    } else if (!invocation.state().objects(receiver, ConfigMap.class).isEmpty()) {
      return instanceCall(receiver, invocation);
    }
    boolean view = type.equals("java.util.Map") && VIEWS.contains(invocation.method());
    return view
        ? Optional.of(
            new AbstractValue.Opaque(
                Optional.of(JavaType.library("java.util.Set")),
                receiver.sources(),
                Optional.empty(),
                receiver.lostAt(),
                receiver.selection()))
        : Optional.empty();
  }

  /** Returns what a copy of {@code source} holds. */
  static ConfigMap copyOf(AbstractValue source, Invocation invocation) {
    return ConfigMap.of(source, invocation.state())
        .map(ConfigMap::withoutDefaults)
        .orElseGet(() -> unknownCopyOf(source, invocation.site()));
  }

  /** The entries are not known, but they hold the data of {@code source}. */
  private static ConfigMap unknownCopyOf(AbstractValue source, Site use) {
    ConfigMap copy = ConfigMap.unknown(source, use);
    return source.sources().isEmpty()
        ? copy
        : copy.withOther(AbstractValue.derivedFrom(source.sources()));
  }

  /** The narrowest place in the argument list: the line of the value if it is written there. */
  static Site entrySite(AbstractValue key, AbstractValue value, Site call) {
    return value.asValue().origins().stream()
        .filter(call::contains)
        .findFirst()
        .or(() -> key.asValue().origins().stream().filter(call::contains).findFirst())
        .orElse(call);
  }

  private static Optional<AbstractValue> instanceCall(
      AbstractValue receiver, Invocation invocation) {
    boolean certain = receiver instanceof AbstractValue.Reference;
    AbstractValue result = AbstractValue.opaque();
    for (int id : receiver.references()) {
      Optional<ConfigMap> map = invocation.state().object(id, ConfigMap.class);
      if (map.isPresent()) {
        Effect effect = apply(id, map.get(), invocation);
        // A function that the call has run may have changed the map too.
        ConfigMap meanwhile = invocation.state().object(id, ConfigMap.class).orElseThrow();
        invocation
            .state()
            .update(
                id,
                certain && meanwhile.equals(map.get())
                    ? effect.map
                    : joined(meanwhile, effect.map));
        result = effect.result;
      }
    }
    // Keys are not kept, and a method that hands out values may do so as unknown ones.
    invocation.argument(0).ifPresent(key -> Escapes.share(key, invocation.state()));
    invocation
        .argument(1)
        .ifPresent(value -> Escapes.storedIn(receiver, value, invocation.state()));
    if (!KEEPS_VALUES.contains(invocation.method())
        && result.alternatives().stream().anyMatch(AbstractValue.Opaque.class::isInstance)) {
      invocation
          .state()
          .objects(receiver, ConfigMap.class)
          .forEach(map ->
              Sources.parts(map).forEach(value -> Escapes.escape(value, invocation.state())));
    }
    return Optional.of(result);
  }

  private static ConfigMap joined(ConfigMap before, ConfigMap after) {
    return (ConfigMap) HeapObject.join(before, after);
  }

  /** What a call leaves in the map, and what it returns. */
  private record Effect(ConfigMap map, AbstractValue result) {}

  private static Effect apply(int id, ConfigMap map, Invocation invocation) {
    Effect effect = exactly(id, map, invocation).orElseGet(() -> apply(map, invocation));
    return map.complete() && !effect.map.complete() && effect.map.unseen().isEmpty()
        ? new Effect(effect.map.lostAt(UnseenInput.at(invocation.site()), map), effect.result)
        : effect;
  }

  /** Returns the effect of a call that needs the content of the map to be known. */
  private static Optional<Effect> exactly(int id, ConfigMap map, Invocation invocation) {
    MapLookups lookups = new MapLookups(map, invocation);
    MapUpdates updates = new MapUpdates(map, invocation);
    Function<AbstractValue, Effect> answer = result -> new Effect(map, result);
    Function<ConfigMap, Effect> change = changed -> new Effect(changed, AbstractValue.opaque());
    return switch (invocation.method()) {
      case "entrySet", "keySet", "values", "stringPropertyNames", "propertyNames", "keys" ->
          lookups.holdsCode() ? Optional.empty() : MapViews.view(id, map, invocation).map(answer);
      case "forEach" ->
          lookups.holdsCode()
              ? Optional.empty()
              : MapViews.entries(map.withoutDefaults(), invocation)
                  .flatMap(entries ->
                      ListedElements.forEach(
                          entries,
                          entry -> MapEntries.pairOf(entry, invocation.state()),
                          invocation))
                  .map(answer);
      case "containsKey", "isEmpty" -> lookups.test().map(answer);
      case "merge", "compute", "computeIfPresent" -> updates.recomputed().map(change);
      case "replaceAll" -> updates.replaced().map(change);
      case "clone" -> Optional.of(answer.apply(invocation.state().reference(map)));
      default -> Optional.empty();
    };
  }

  private static Effect apply(ConfigMap map, Invocation invocation) {
    AbstractValue key = invocation.argumentOrOpaque(0);
    AbstractValue value = invocation.argumentOrOpaque(1);
    MapLookups lookups =
        new MapLookups(
            invocation.method().equals("getProperty") ? map : map.withoutDefaults(), invocation);
    return switch (invocation.method()) {
      case "put", "setProperty" ->
          new Effect(put(map, key, value, invocation), lookups.previous(key));
      case "replace" ->
          new Effect(replace(map.recomputed(), key, invocation), lookups.previous(key));
      case "replaceAll" ->
          new Effect(map.recomputed().withUnknownValues(), forEach(key, lookups, invocation));
      case "merge" -> {
        invocation.run(
            invocation.argumentOrOpaque(2),
            List.of(AbstractValue.derivedFrom(value.sources()), value),
            Timing.MAYBE);
        yield new Effect(merge(map, key, value), AbstractValue.opaque());
      }
      case "compute", "computeIfPresent" -> recompute(map, key, value, invocation);
      case "putIfAbsent", "computeIfAbsent" -> {
        ConfigMap filled = putIfAbsent(map, key, value, invocation);
        yield new Effect(
            filled,
            new MapLookups(filled, invocation)
                .groupOrClient(key, map)
                .filter(any -> invocation.method().equals("computeIfAbsent"))
                .orElseGet(() -> lookups.previous(key)));
      }
      case "putAll" -> new Effect(putAll(map, key, invocation), AbstractValue.opaque());
      case "remove" -> new Effect(remove(map, key, invocation), lookups.previous(key));
      case "forEach" -> new Effect(map, forEach(key, lookups, invocation));
      case "size" -> new Effect(map, AbstractValue.ofType(JavaType.library("int")));
      case "clear" -> new Effect(map.emptied(), AbstractValue.opaque());
      case "get", "getProperty" -> new Effect(map, lookups.get(key, invocation.argument(1)));
      case "getOrDefault" -> new Effect(map, lookups.get(key, Optional.of(value)));
      case "entrySet", "keySet", "values" -> new Effect(map.escaped(), lookups.view());
      default ->
          new Effect(
              LibraryName.MAP_READING_METHOD.matches(invocation.method()) ? map : map.incomplete(),
              AbstractValue.opaque());
    };
  }

  private static ConfigMap put(
      ConfigMap map, AbstractValue key, AbstractValue value, Invocation call) {
    ConfigMap after = put(map, key, value, MapKeys.siteOfEntry(key, value, call), call.state());
    // An exact run only meets the unknown rest of a map that it knows, such as that of a file.
    boolean ofRest =
        call.engine().isExact() && MapKeys.nameToPut(key, value, call.state()).isEmpty();
    return ofRest ? after.incomplete() : after;
  }

  static ConfigMap put(
      ConfigMap map, AbstractValue key, AbstractValue value, Site site, State state) {
    return MapKeys.nameToPut(key, value, state)
        .map(text -> map.with(text, new Entry(value, site, text, false)))
        // Entries are kept by text, which does not tell 1 from 1L or "1".
        .map(changed -> ScalarType.of(key).isNumeric() ? changed.escaped() : changed)
        .orElseGet(() ->
            (key.asValue() instanceof Value.Composite && !value.isQuantity()
                    ? map.incomplete().escaped()
                    : map.withOther(value))
                .lostAt(new UnseenInput(key.lostAt().orElse(site), value.text().isEmpty()), map));
  }

  /** What the function returns is in the map afterwards, with the data that flows into it. */
  private static Effect recompute(
      ConfigMap map, AbstractValue key, AbstractValue function, Invocation invocation) {
    Timing timing = invocation.method().equals("compute") ? Timing.IN_PLACE : Timing.MAYBE;
    AbstractValue computed =
        invocation.run(function, List.of(key, new MapLookups(map, invocation).anyValue()), timing);
    return new Effect(merge(map, key, computed), AbstractValue.opaque());
  }

  /** A value that is merged under a key that was not there is put as it is. */
  private static ConfigMap merge(ConfigMap map, AbstractValue key, AbstractValue value) {
    ConfigMap before = value.isQuantity() ? map : map.recomputed();
    return key.text()
        .map(before::withUnknown)
        .orElseGet(() -> before.withOther(value))
        .incomplete();
  }

  private static ConfigMap replace(ConfigMap map, AbstractValue key, Invocation invocation) {
    Optional<String> known = MapKeys.name(key, invocation.state());
    if (known.isEmpty()) {
      return map.overwritten();
    }
    String name = known.get();
    boolean compares = invocation.arguments().size() == 3;
    Optional<Entry> present = Optional.ofNullable(map.entries().get(name));
    if (compares || present.filter(Entry::conditional).isPresent()) {
      return map.withUnknown(name);
    }
    AbstractValue value = invocation.argumentOrOpaque(1);
    return present.isPresent() ? put(map, key, value, invocation) : map;
  }

  private static ConfigMap remove(ConfigMap map, AbstractValue key, Invocation invocation) {
    if (Value.isUnseenConstant(key.asValue())) {
      // As in a put, the constant of another library is none of Kafka's keys.
      return map.without(key.asValue().display()).escaped();
    }
    Optional<String> name = MapKeys.name(key, invocation.state());
    if (name.isEmpty()) {
      return map.overwritten();
    }
    if (name.map(map.entries()::get).filter(Entry::inherited).isPresent()) {
      return map;
    }
    ConfigMap without = map.without(name.get());
    boolean compares = invocation.arguments().size() == 2;
    return compares ? joined(map, without) : without;
  }

  private static ConfigMap putIfAbsent(
      ConfigMap map, AbstractValue key, AbstractValue value, Invocation invocation) {
    Optional<Entry> present =
        MapKeys.name(key, invocation.state()).map(map.withoutDefaults().entries()::get);
    if (present.isPresent()
        && (!present.get().conditional() || present.get().isPreset())
        && !present.get().value().alternatives().contains(new AbstractValue.Null())) {
      return map;
    }
    if (invocation.method().equals("putIfAbsent")
        && MapKeys.nameToPut(key, value, invocation.state()).isEmpty()) {
      // What is there stays, whichever key this is.
      ConfigMap after = put(map, key, value, invocation);
      return new ConfigMap(map.entries(), false, after.others(), map.beginning(), after.unseen());
    }
    boolean certain = present.isEmpty() && map.complete();
    boolean computed = invocation.method().equals("computeIfAbsent");
    AbstractValue added =
        computed
            ? compute(key, value, certain && isSurelyAbsent(key, map, invocation), invocation)
            : value;
    return certain
        ? put(map, key, added, invocation)
        : joined(map, put(map, key, added, invocation));
  }

  /** Other tasks may have filled the map before a task runs. */
  private static boolean isSurelyAbsent(AbstractValue key, ConfigMap map, Invocation invocation) {
    return !map.hasEscaped()
        && invocation.frame().detachments() == 0
        && map.others().isEmpty()
        && (key.text().isPresent() || map.entries().isEmpty());
  }

  /** For a key that varies, the function runs once for each key. */
  private static AbstractValue compute(
      AbstractValue key, AbstractValue function, boolean absent, Invocation invocation) {
    boolean varies = key.text().isEmpty();
    Timing timing = varies ? Timing.REPEATEDLY : Timing.MAYBE;
    Frame frame = varies ? invocation.frame().inLoop(invocation.site()) : invocation.frame();
    return invocation
        .engine()
        .run(function, List.of(key), invocation.state(), frame, absent ? Timing.IN_PLACE : timing);
  }

  private static AbstractValue forEach(
      AbstractValue function, MapLookups lookups, Invocation invocation) {
    if (!lookups.pairs().isEmpty()) {
      // The order is not known, and so neither is which round writes last.
      Escapes.shareCaptured(function, invocation.state());
      lookups.pairs().forEach(pair -> invocation.run(function, pair, Timing.IN_PLACE));
      return AbstractValue.opaque();
    }
    invocation
        .engine()
        .run(
            function,
            List.of(
                AbstractValue.opaque().selected(Selection.EACH),
                lookups.anyValue().selected(Selection.EACH)),
            invocation.state(),
            invocation.frame().inLoop(invocation.site()),
            Timing.REPEATEDLY);
    return AbstractValue.opaque();
  }

  private static ConfigMap putAll(ConfigMap map, AbstractValue other, Invocation invocation) {
    return map.withAll(copyOf(other, invocation));
  }
}
