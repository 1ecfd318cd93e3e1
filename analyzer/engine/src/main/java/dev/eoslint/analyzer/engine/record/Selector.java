package dev.eoslint.analyzer.engine.record;

import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.state.HeapObject.Instance;
import dev.eoslint.analyzer.engine.state.State;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.model.Value;
import dev.eoslint.analyzer.symbols.TypeSymbol;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * An entry of a {@link Recording} for one condition or {@code switch} selector in one calling
 * context: the constant value, if any, that each subexpression always had. It serves to explain why
 * a branch was never taken.
 */
final class Selector {
  final Site site;
  final TypeSymbol type;
  private final Map<Site, Optional<Value>> constants = new HashMap<>(4);

  Selector(Site site, TypeSymbol type) {
    this.site = site;
    this.type = type;
  }

  void saw(Site part, AbstractValue value, State state) {
    constants.merge(
        part,
        constantOf(value, state),
        (first, next) -> first.filter(it -> it.text().equals(next.flatMap(Value::text))));
  }

  private static Optional<Value> constantOf(AbstractValue value, State state) {
    if (value instanceof AbstractValue.Null) {
      return Optional.of(Value.known("null"));
    }
    return state.object(value, Instance.class).flatMap(Instance::constant).orElse(value)
                instanceof AbstractValue.Scalar scalar
            && scalar.text().isPresent()
        ? Optional.of(scalar.value())
        : Optional.empty();
  }

  /** Returns the value that a part of the expression had each time. */
  Optional<Value> constantAt(Site part) {
    return constants.getOrDefault(part, Optional.empty());
  }
}
