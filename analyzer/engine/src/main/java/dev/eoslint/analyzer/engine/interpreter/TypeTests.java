package dev.eoslint.analyzer.engine.interpreter;

import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.state.HeapObject.Instance;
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
            .map(each -> classOf(each, state).map(type -> type.lineage().contains(tested)))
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
      return wider
          ? new AbstractValue.Opaque(Optional.empty(), opaque.sources(), opaque.reply())
          : value;
    }
    List<AbstractValue> fitting =
        value.alternatives().stream()
            .filter(each -> isInstance(each, type, state).orElse(true))
            .toList();
    return fitting.isEmpty() || fitting.equals(value.alternatives())
        ? value
        : AbstractValue.join(fitting);
  }

  /** An object that a container or an unseen caller has made may be of a subclass. */
  private static Optional<TypeSymbol> classOf(AbstractValue value, State state) {
    return state
        .object(value, Instance.class)
        .filter(object -> object.creation().isPresent() || isLeaf(object.type()))
        .map(Instance::type);
  }

  private static boolean isLeaf(TypeSymbol type) {
    return type.isConcreteClass() && type.project().subtypesOf(type).findAny().isEmpty();
  }
}
