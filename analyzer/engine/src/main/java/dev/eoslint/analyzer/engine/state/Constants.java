package dev.eoslint.analyzer.engine.state;

import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.domain.Scalars;
import dev.eoslint.analyzer.engine.state.HeapObject.Instance;
import dev.eoslint.analyzer.ir.TypeDeclaration;
import dev.eoslint.analyzer.model.CommonPart;
import dev.eoslint.analyzer.symbols.JavaType;
import dev.eoslint.analyzer.symbols.TypeSymbol;
import java.util.Optional;

/**
 * Helpers for the abstract values that can decide a branch: known scalars, enum constants and
 * {@code null}. They test whether a value is such a constant, and replace it with an unknown value
 * when it may have changed.
 */
public final class Constants {
  private Constants() {}

  /** Returns whether {@code value} is one of a known set of constants. */
  public static boolean are(AbstractValue value, State state) {
    return value.alternatives().stream()
        .allMatch(each ->
            each instanceof AbstractValue.Null
                || !Scalars.constants(each).isEmpty()
                || isOfEnum(each, state));
  }

  public static boolean isOfEnum(AbstractValue value, State state) {
    return state.object(value, Instance.class).flatMap(Instance::constant).isPresent();
  }

  /** Returns the name of an enum constant that prints as that, and anything else as it is. */
  public static AbstractValue printed(AbstractValue value, State state) {
    return state
        .object(value, Instance.class)
        .filter(instance -> printsName(instance.type()))
        .flatMap(Instance::constant)
        .or(() ->
            givenEnum(value)
                .filter(Constants::printsName)
                .map(any -> AbstractValue.of(CommonPart.ENUM_CONSTANT.value())))
        .orElse(value);
  }

  /**
   * Returns the enum of an unknown constant that a caller passes. One that a call such as {@code
   * valueOf} has picked, or that comes from a record, may differ between instances.
   */
  public static Optional<TypeSymbol> givenEnum(AbstractValue value) {
    return value
        .typeIfOpaque()
        .filter(any -> value.lostAt().isEmpty() && value.sources().isEmpty())
        .flatMap(JavaType::symbol)
        .filter(type -> type.declaration().kind() == TypeDeclaration.Kind.ENUM);
  }

  private static boolean printsName(TypeSymbol type) {
    return type.lineage().stream()
        .flatMap(each -> each.declaration().methods().stream())
        .noneMatch(method -> method.name().equals("toString"));
  }

  /** Returns an unknown value in place of constants, and anything else as it is. */
  public static AbstractValue forgotten(AbstractValue value, State state) {
    return are(value, state)
        ? new AbstractValue.Opaque(
            state.objects(value, Instance.class).stream()
                .findFirst()
                .map(each -> JavaType.of(each.enumType())),
            value.sources())
        : value;
  }

  /** Returns the name under which a state keeps the object of an enum's constant. */
  public static String nameOf(TypeSymbol type, String constant) {
    return "enum " + type.qualifiedName() + "." + constant;
  }

  /** Returns whether two constants of one enum are the same, and nothing for other values. */
  public static Optional<Boolean> areSameOfEnum(
      AbstractValue left, AbstractValue right, State state) {
    Optional<Instance> a = state.object(left, Instance.class);
    Optional<Instance> b = state.object(right, Instance.class);
    Optional<String> first = a.flatMap(Instance::constant).flatMap(AbstractValue::text);
    Optional<String> second = b.flatMap(Instance::constant).flatMap(AbstractValue::text);
    boolean comparable =
        first.isPresent() && second.isPresent() && a.get().enumType().equals(b.get().enumType());
    return comparable ? Optional.of(first.equals(second)) : Optional.empty();
  }
}
