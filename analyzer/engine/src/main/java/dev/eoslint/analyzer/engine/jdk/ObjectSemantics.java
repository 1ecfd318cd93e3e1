package dev.eoslint.analyzer.engine.jdk;

import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.domain.Scalars;
import dev.eoslint.analyzer.engine.spi.Engine.Timing;
import dev.eoslint.analyzer.engine.spi.Invocation;
import dev.eoslint.analyzer.engine.spi.LibrarySemantics;
import dev.eoslint.analyzer.engine.state.Constants;
import dev.eoslint.analyzer.engine.state.HeapObject;
import dev.eoslint.analyzer.engine.state.State;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Models the null checks and defaults of {@code java.util.Objects} and similar helpers, such as
 * {@code requireNonNullElse(value, fallback)}, and runs the supplier of {@code
 * ThreadLocal.withInitial}.
 */
final class ObjectSemantics implements LibrarySemantics {

  /** Static methods that return their second argument in place of a missing first one. */
  private static final Map<String, Set<String>> WITH_FALLBACK =
      Map.of(
          "java.util.Objects", Set.of("requireNonNullElse", "toString"),
          "com.google.common.base.MoreObjects", Set.of("firstNonNull"),
          "org.apache.commons.lang3.ObjectUtils", Set.of("defaultIfNull", "firstNonNull"),
          "org.apache.commons.lang3.StringUtils",
              Set.of("defaultIfBlank", "defaultIfEmpty", "defaultString"));

  @Override
  public Optional<AbstractValue> call(Invocation invocation) {
    if (invocation.calls("java.lang.ThreadLocal", "withInitial")) {
      return invocation.argument(0).map(supplier -> runForEachThread(supplier, invocation));
    } else if (invocation.arguments().size() == 2
        && WITH_FALLBACK
            .getOrDefault(invocation.typeName(), Set.of())
            .contains(invocation.method())) {
      return Optional.of(
          ExternalValues.withDefault(
              invocation.argumentOrOpaque(0), invocation.argumentOrOpaque(1)));
    } else if (invocation.calls("com.google.common.base.Preconditions", "checkNotNull")) {
      return invocation.argument(0);
    } else if (invocation.method().equals("equals") && invocation.receiver().isPresent()) {
      return Constants.areSameOfEnum(
              invocation.receiver().get(), invocation.argumentOrOpaque(0), invocation.state())
          .map(same -> AbstractValue.known(same.toString(), invocation.site()));
    } else if (!invocation.isOn("java.util.Objects")) {
      return Optional.empty();
    }
    return switch (invocation.method()) {
      case "requireNonNull" -> invocation.argument(0);

      case "requireNonNullElseGet" ->
          Optional.of(
              ExternalValues.withDefault(invocation.argumentOrOpaque(0), fallbackOf(invocation)));
      case "equals" -> equality(invocation);
      case "isNull" -> invocation.argument(0).flatMap(value -> nullness(value, true, invocation));
      case "nonNull" -> invocation.argument(0).flatMap(value -> nullness(value, false, invocation));
      case "toString" -> invocation.argument(0).map(Scalars::textOf);
      default -> Optional.empty();
    };
  }

  /** The supplier only runs if a lookup has found nothing. */
  private static AbstractValue fallbackOf(Invocation call) {
    State found = call.state().fork();
    call.engine().decided(call.site(), call.argumentOrOpaque(0), true, found);
    call.engine().decided(call.site(), call.argumentOrOpaque(0), false, call.state());
    AbstractValue fallback = call.run(call.argumentOrOpaque(1), List.of(), Timing.MAYBE);
    call.state().joinWith(found);
    return fallback;
  }

  /**
   * An {@code Integer} and a {@code Long} with the same digits are not equal, so only a difference
   * is certain.
   */
  private static Optional<AbstractValue> equality(Invocation call) {
    return Scalars.equal(call.argumentOrOpaque(0), call.argumentOrOpaque(1))
        .filter(same -> !same)
        .or(() ->
            Constants.areSameOfEnum(
                call.argumentOrOpaque(0), call.argumentOrOpaque(1), call.state()))
        .map(same -> AbstractValue.known(same.toString(), call.site()));
  }

  /** An object from outside may be {@code null}. */
  private static Optional<AbstractValue> nullness(
      AbstractValue value, boolean expected, Invocation invocation) {
    boolean isNull = value instanceof AbstractValue.Null;
    boolean isThere =
        Scalars.hasText(value)
            || invocation
                .state()
                .object(value, HeapObject.class)
                .filter(HeapObject::isCreated)
                .isPresent();
    return isNull || isThere
        ? Optional.of(AbstractValue.known(Boolean.toString(isNull == expected), invocation.site()))
        : Optional.empty();
  }

  private static AbstractValue runForEachThread(AbstractValue supplier, Invocation invocation) {
    return invocation
        .engine()
        .run(
            supplier,
            List.of(),
            invocation.state(),
            invocation.frame().inLoop(invocation.site()),
            Timing.ELSEWHERE);
  }
}
