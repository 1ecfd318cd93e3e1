package dev.eoslint.analyzer.dialect.effect.origin;

import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.state.HeapObject.LibraryObject;
import dev.eoslint.analyzer.engine.state.State;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.symbols.JavaType;
import java.util.Comparator;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * A mark among the data flow sources of a value. All that is computed from the value inherits it.
 */
public enum Label {
  /** The value is new in each attempt. The label's name says what generates it. */
  GENERATED,
  /** The value comes from a hash code. */
  HASH,
  /** The value is a record's topic or partition. */
  PARTITION,
  /** The value holds an idempotency key, in the field that the label names. */
  BODY_KEY;

  private static final String NAME = "name";
  private static final String VALUE = "value";

  /** One use of a label, with the place that has set it. */
  public record Use(int source, Site site, String name, AbstractValue value) {}

  /** Returns the source to add to a value. A loop gets the same one in each round. */
  public Set<Integer> at(Site site, String name, AbstractValue value, State state) {
    LibraryObject label =
        new LibraryObject(
            JavaType.library(name()),
            Optional.of(site),
            new TreeMap<>(Map.of(NAME, AbstractValue.known(name, site), VALUE, value)));
    int source = state.shared(name() + " at " + site, label).id();
    state.update(source, label);
    return Set.of(source);
  }

  /** Returns {@code value} with this label. */
  public AbstractValue on(AbstractValue value, Site site, String name, State state) {
    return value.withSources(at(site, name, AbstractValue.opaque(), state));
  }

  public Stream<Use> among(Set<Integer> sources, State state) {
    return sources.stream()
        .flatMap(source ->
            state
                .object(source, LibraryObject.class)
                .filter(label -> label.type().is(name()))
                .map(label ->
                    new Use(
                        source,
                        label.creation().orElseThrow(),
                        label.attribute(NAME).flatMap(AbstractValue::text).orElse(""),
                        label.attribute(VALUE).orElseGet(AbstractValue::opaque)))
                .stream())
        .sorted(Comparator.comparing(Use::site));
  }

  /** Returns {@code value} without this label. */
  public AbstractValue off(AbstractValue value, State state) {
    if (!(value instanceof AbstractValue.Opaque opaque)
        || among(value.sources(), state).findAny().isEmpty()) {
      return value;
    }
    Set<Integer> left = new TreeSet<>(value.sources());
    among(value.sources(), state).map(Use::source).forEach(left::remove);
    return opaque.from(left);
  }
}
