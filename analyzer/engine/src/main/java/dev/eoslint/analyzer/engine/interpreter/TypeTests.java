package dev.eoslint.analyzer.engine.interpreter;

import dev.eoslint.analyzer.engine.dispatch.ObjectClasses;
import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.state.State;
import dev.eoslint.analyzer.symbols.JavaType;
import dev.eoslint.analyzer.symbols.TypeSymbol;
import java.util.List;
import java.util.Optional;

/**
 * Evaluates {@code instanceof} tests against a class of the project, and narrows an abstract value
 * after such a test or a cast.
 */
final class TypeTests {
  private TypeTests() {}

  /**
   * Returns whether {@code value} is a {@code tested}, if that is the same for all its
   * alternatives.
   */
  static Optional<Boolean> isInstance(AbstractValue value, TypeSymbol tested, State state) {
    List<Optional<Boolean>> answers =
        value.alternatives().stream()
            .map(each ->
                ObjectClasses.ofInstance(each, state).map(type -> type.lineage().contains(tested)))
            .distinct()
            .toList();
    return answers.size() == 1 ? answers.get(0) : Optional.empty();
  }

  /** Returns what is left of {@code value} once it is known to be a {@code type}. */
  static AbstractValue narrowed(AbstractValue value, TypeSymbol type, State state) {
    if (value instanceof AbstractValue.Opaque opaque) {
      boolean wider =
          opaque
              .type()
              .flatMap(JavaType::symbol)
              .filter(known -> !known.equals(type) && type.lineage().contains(known))
              .isPresent();
      return wider ? opaque.as(Optional.empty()) : value;
    }
    List<AbstractValue> fitting =
        value.alternatives().stream()
            .filter(each -> isInstance(each, type, state).orElse(true))
            .toList();
    return fitting.isEmpty() || fitting.equals(value.alternatives())
        ? value
        : AbstractValue.join(fitting).selected(value.selection());
  }
}
