package dev.eoslint.analyzer.engine.state;

import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.state.HeapObject.Instance;
import dev.eoslint.analyzer.engine.typestate.Flag;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntFunction;

/**
 * Derives the truth of {@link Flag} predicates (is true, is {@code null}, is a given enum constant)
 * from the abstract values of variables and fields.
 */
final class Flags {

  private Flags() {}

  /**
   * Returns the flags that do not have the same value in {@code others}. A local variable counts if
   * the other path has it too, or if it belongs to a caller of {@code activation}.
   */
  static Map<Flag, Boolean> without(
      Map<Flag, Boolean> flags,
      Map<Flag, Boolean> others,
      Set<String> otherVariables,
      int activation) {
    Map<Flag, Boolean> left = new LinkedHashMap<>();
    flags.forEach((flag, value) -> {
      if (!value.equals(others.get(flag))
          && (!flag.local()
              || flag.owner() < activation
              || otherVariables.contains(flag.variable()))) {
        left.put(flag, value);
      }
    });
    return left;
  }

  /** Returns the value of one flag, if the value of its variable or field says so for certain. */
  static Optional<Boolean> valueOf(
      Flag flag,
      int activation,
      Map<String, AbstractValue> variables,
      IntFunction<Optional<HeapObject>> heap) {
    return subject(flag, activation, variables, heap)
        .flatMap(it -> aspect(flag.aspect(), it, heap));
  }

  /** Returns the value of the variable or field that {@code flag} is about. */
  static Optional<AbstractValue> subject(
      Flag flag,
      int activation,
      Map<String, AbstractValue> variables,
      IntFunction<Optional<HeapObject>> heap) {
    Optional<AbstractValue> value = Optional.empty();
    if (flag.isProperty()) {
      return Optional.empty();
    } else if (!flag.local()) {
      value =
          heap.apply(flag.owner())
              .filter(Instance.class::isInstance)
              .map(object -> ((Instance) object).fields().get(flag.variable()));
    } else if (flag.owner() == activation) {
      value = Optional.ofNullable(variables.get(flag.variable()));
    }
    return value;
  }

  private static Optional<Boolean> aspect(
      Flag.Aspect aspect, AbstractValue value, IntFunction<Optional<HeapObject>> heap) {
    if (aspect instanceof Flag.IsNull) {
      return nullness(value, heap);
    } else if (aspect instanceof Flag.IsConstant of) {
      return value instanceof AbstractValue.Null
          ? Optional.of(false)
          : PossibleConstants.of(value, heap).flatMap(them -> them.isConstant(of.constant()));
    }
    return truth(value);
  }

  /**
   * Adds the flags that the value of a variable or field tells. Where a value of which nothing is
   * known meets {@code null}, it comes from something that is not {@code null}.
   */
  static void add(
      Flag flag,
      AbstractValue value,
      IntFunction<Optional<HeapObject>> heap,
      Map<Flag, Boolean> telling) {
    if (value instanceof AbstractValue.Opaque) {
      telling.putIfAbsent(flag.whetherNull(), false);
      return;
    }
    truth(value).ifPresent(is -> telling.putIfAbsent(flag, is));
    nullness(value, heap).ifPresent(is -> telling.putIfAbsent(flag.whetherNull(), is));
    PossibleConstants.of(value, heap).ifPresent(constants -> add(constants, flag, telling));
  }

  /** Tells which constant it is, and which ones it is not: several paths have that in common. */
  private static void add(PossibleConstants constants, Flag flag, Map<Flag, Boolean> telling) {
    if (!PossibleConstants.areToldApart(constants.type())) {
      return;
    }
    for (String constant : PossibleConstants.declaredIn(constants.type())) {
      constants
          .isConstant(constant)
          .ifPresent(is -> telling.putIfAbsent(flag.whetherConstant(constant), is));
    }
  }

  private static Optional<Boolean> truth(AbstractValue value) {
    return value.isKnown(true)
        ? Optional.of(true)
        : Optional.of(false).filter(any -> value.isKnown(false));
  }

  private static Optional<Boolean> nullness(
      AbstractValue value, IntFunction<Optional<HeapObject>> heap) {
    if (value instanceof AbstractValue.Null) {
      return Optional.of(true);
    } else if (value instanceof AbstractValue.Reference reference) {
      return heap.apply(reference.id()).filter(HeapObject::isCreated).map(object -> false);
    }
    return PossibleConstants.of(value, heap)
        .filter(constants -> !constants.orNull())
        .map(constants -> false);
  }
}
