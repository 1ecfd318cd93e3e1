package dev.eoslint.analyzer.engine.state;

import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.state.HeapObject.Instance;
import dev.eoslint.analyzer.ir.TypeDeclaration;
import dev.eoslint.analyzer.symbols.TypeSymbol;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntFunction;

/**
 * The set of constants of one enum that an abstract value can be, such as {@code OPEN} or {@code
 * CLOSED}. Path conditions on enums are derived from it.
 *
 * @param type the enum
 * @param names the names of the constants
 * @param orNull whether the value can be {@code null} as well
 */
public record PossibleConstants(TypeSymbol type, Set<String> names, boolean orNull) {

  /** The constants of an enum that has more of them are not told apart. */
  private static final int MOST = AbstractValue.MOST_ALTERNATIVES;

  /** Copies the names, which keep their order. */
  public PossibleConstants {
    names = Collections.unmodifiableSet(new LinkedHashSet<>(names));
  }

  /**
   * Returns the constants that {@code value} can be, if it is nothing else.
   *
   * @param heap returns an object by its id
   */
  public static Optional<PossibleConstants> of(
      AbstractValue value, IntFunction<Optional<HeapObject>> heap) {
    if (!(value instanceof AbstractValue.Choice)
        && constant(value, heap).flatMap(Instance::constant).isEmpty()) {
      return Optional.empty();
    }
    Set<TypeSymbol> types = new LinkedHashSet<>();
    Set<String> names = new LinkedHashSet<>();
    boolean orNull = false;
    for (AbstractValue each : value.alternatives()) {
      if (each instanceof AbstractValue.Null) {
        orNull = true;
        continue;
      }
      Optional<Instance> constant = constant(each, heap);
      Optional<String> name = constant.flatMap(Instance::constant).flatMap(AbstractValue::text);
      if (name.isEmpty()) {
        return Optional.empty();
      }
      types.add(constant.get().enumType());
      names.add(name.get());
    }
    return types.size() == 1
        ? Optional.of(new PossibleConstants(types.iterator().next(), names, orNull))
        : Optional.empty();
  }

  /** Returns whether {@code type} is an enum that is small enough to tell its constants apart. */
  public static boolean areToldApart(TypeSymbol type) {
    return type.declaration().kind() == TypeDeclaration.Kind.ENUM
        && type.declaration().enumConstants().size() <= MOST;
  }

  /** Returns the names of all constants of {@code type}, in their order. */
  public static Set<String> declaredIn(TypeSymbol type) {
    Set<String> declared = new LinkedHashSet<>();
    type.declaration().enumConstants().forEach(constant -> declared.add(constant.name()));
    return declared;
  }

  /** Returns whether the value is {@code constant}, if that is certain. */
  Optional<Boolean> isConstant(String constant) {
    if (!names.contains(constant)) {
      return Optional.of(false);
    }
    return names.size() == 1 && !orNull ? Optional.of(true) : Optional.empty();
  }

  private static Optional<Instance> constant(
      AbstractValue value, IntFunction<Optional<HeapObject>> heap) {
    return value instanceof AbstractValue.Reference reference
        ? heap.apply(reference.id()).filter(Instance.class::isInstance).map(Instance.class::cast)
        : Optional.empty();
  }
}
