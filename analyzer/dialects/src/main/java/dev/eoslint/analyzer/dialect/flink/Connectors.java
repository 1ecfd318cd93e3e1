package dev.eoslint.analyzer.dialect.flink;

import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.spi.Invocation;
import dev.eoslint.analyzer.engine.state.ConfigMap;
import dev.eoslint.analyzer.engine.state.HeapObject.LibraryObject;
import dev.eoslint.analyzer.engine.state.State;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.symbols.JavaType;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/**
 * The Kafka sources or sinks that code builds. Each has properties for its client, and options of
 * its own.
 */
final class Connectors<T> {
  private static final String PROPERTIES = "properties";

  private final String attribute;
  private final Function<Parts, T> description;
  private final Map<Site, T> created = new LinkedHashMap<>();

  /** What a connector or its builder holds. */
  record Parts(Site creation, JavaType type, Options properties, Options options) {}

  /** Takes the attribute for the options, which tells sources from sinks. */
  Connectors(String attribute, Function<Parts, T> description) {
    this.attribute = attribute;
    this.description = description;
  }

  /** Returns each connector as it was last seen, whether or not a job in the sources uses it. */
  Collection<T> created() {
    return created.values();
  }

  /** Returns the connectors that {@code value} can be. */
  List<T> in(AbstractValue value, State state) {
    return value.alternatives().stream()
        .flatMap(each -> partsOf(each, state).stream())
        .map(description)
        .toList();
  }

  Optional<Parts> partsOf(AbstractValue value, State state) {
    Optional<Options> properties = Options.of(value, PROPERTIES, state);
    Optional<Options> options = Options.of(value, attribute, state);
    return state
        .object(value, LibraryObject.class)
        .filter(any -> properties.isPresent() && options.isPresent())
        .map(it ->
            new Parts(it.creation().orElseThrow(), it.type(), properties.get(), options.get()));
  }

  AbstractValue builder(String type, Invocation call) {
    return create(
        type,
        Options.create(ConfigMap.empty().beginningAt(call.site()), call.state()),
        Options.create(ConfigMap.empty(), call.state()),
        call);
  }

  /** Returns the connector of a builder, which later calls of the builder do not change. */
  AbstractValue build(String type, Parts builder, Invocation call) {
    return noted(create(type, builder.properties().copy(), builder.options().copy(), call), call);
  }

  AbstractValue create(String type, Options properties, Options options, Invocation call) {
    return call.newObject(
        type, Map.of(PROPERTIES, properties.reference(), attribute, options.reference()));
  }

  /** Remembers the connector that {@code value} is now, and returns the value. */
  AbstractValue noted(AbstractValue value, Invocation call) {
    partsOf(value, call.state())
        .ifPresent(parts -> created.put(parts.creation(), description.apply(parts)));
    return value;
  }
}
