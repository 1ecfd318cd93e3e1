package dev.eoslint.analyzer.engine.jdk;

import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.spi.Invocation;
import dev.eoslint.analyzer.engine.spi.LibrarySemantics;
import dev.eoslint.analyzer.engine.state.ConfigMap;
import dev.eoslint.analyzer.engine.state.Escapes;
import dev.eoslint.analyzer.engine.state.HeapObject.LibraryObject;
import dev.eoslint.analyzer.engine.state.Listing;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Models Guava's {@code ImmutableMap.Builder}, so that the settings in {@code
 * ImmutableMap.builder().put(key, value).build()} are known.
 */
final class MapBuilders implements LibrarySemantics {
  private static final String MAP = "com.google.common.collect.ImmutableMap";
  private static final String BUILDER = MAP + ".Builder";
  private static final String CONTENT = "content";

  @Override
  public Optional<AbstractValue> call(Invocation call) {
    if (call.creates(BUILDER) || (call.isOn(MAP) && call.method().startsWith("builder"))) {
      AbstractValue content = call.state().reference(ConfigMap.empty().beginningAt(call.site()));
      return Optional.of(call.newObject(BUILDER, Map.of(CONTENT, content)));
    }
    return call.receiverAs(LibraryObject.class)
        .filter(builder -> builder.type().is(BUILDER))
        .flatMap(builder -> builder.attribute(CONTENT))
        .flatMap(AbstractValue::onlyObject)
        .flatMap(id ->
            call.state().object(id, ConfigMap.class).flatMap(map -> onBuilder(id, map, call)));
  }

  /**
   * A key that is put twice keeps its last value: {@code buildKeepingLast}, and the others throw.
   */
  private static Optional<AbstractValue> onBuilder(int id, ConfigMap map, Invocation call) {
    if (call.method().startsWith("build")) {
      return Optional.of(call.state().reference(map));
    }
    AbstractValue first = call.argumentOrOpaque(0);
    call.arguments().forEach(argument -> Escapes.share(argument, call.state()));
    ConfigMap changed;
    if (call.method().equals("put") && call.arguments().size() == 2) {
      changed =
          MapSemantics.put(
              map,
              first,
              call.argumentOrOpaque(1),
              MapSemantics.entrySite(
                  first,
                  call.argumentOrOpaque(1),
                  MapKeys.siteOfEntry(first, call.argumentOrOpaque(1), call)),
              call.state());
    } else if (call.method().startsWith("put")) {
      changed =
          call.method().equals("put")
              ? MapFactories.withEntries(map, Listing.ordered(List.of(first)), call)
              : Listing.of(first, call.state())
                  .map(entries -> MapFactories.withEntries(map, entries, call))
                  .orElseGet(() -> map.withAll(MapSemantics.copyOf(first, call)));
    } else {
      changed = map;
    }
    call.state().update(id, changed);
    return call.receiver();
  }

  @Override
  public boolean knowsType(String qualifiedName) {
    return qualifiedName.equals(MAP) || qualifiedName.equals(BUILDER);
  }
}
