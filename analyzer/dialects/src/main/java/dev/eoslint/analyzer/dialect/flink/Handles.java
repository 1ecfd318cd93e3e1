package dev.eoslint.analyzer.dialect.flink;

import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.spi.Invocation;
import dev.eoslint.analyzer.engine.state.HeapObject.LibraryObject;
import dev.eoslint.analyzer.engine.state.State;
import dev.eoslint.analyzer.symbols.JavaType;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Lets values of the engine stand for objects of the dialect.
 *
 * <p>A value has its objects among its sources, so they survive joins and calls that are not
 * modelled.
 */
final class Handles<T> {

  private final String attribute;
  private final List<T> all = new ArrayList<>();

  Handles(String attribute) {
    this.attribute = attribute;
  }

  /** Returns a value of {@code type} that stands for {@code object}. */
  AbstractValue valueOf(T object, String type, Invocation call) {
    JavaType library = JavaType.library(type);
    AbstractValue index = AbstractValue.known(Integer.toString(all.size()), call.site());
    all.add(object);
    int id =
        call.state()
            .allocate(new LibraryObject(library, Optional.empty(), Map.of(attribute, index)));
    return new AbstractValue.Opaque(Optional.of(library), Set.of(id));
  }

  /** Returns the objects that {@code value} may stand for, oldest first. */
  List<T> in(AbstractValue value, State state) {
    return value.sources().stream()
        .sorted()
        .flatMap(id -> state.object(id, LibraryObject.class).stream())
        .flatMap(object -> object.attribute(attribute).flatMap(AbstractValue::text).stream())
        .map(index -> all.get(Integer.parseInt(index)))
        .toList();
  }

  List<T> all() {
    return List.copyOf(all);
  }
}
