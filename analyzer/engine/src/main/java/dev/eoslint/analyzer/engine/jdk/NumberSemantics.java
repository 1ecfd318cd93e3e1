package dev.eoslint.analyzer.engine.jdk;

import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.domain.Scalars;
import dev.eoslint.analyzer.engine.spi.Invocation;
import dev.eoslint.analyzer.engine.spi.LibrarySemantics;
import dev.eoslint.analyzer.engine.state.HeapObject.LibraryObject;
import dev.eoslint.analyzer.knowledge.library.ApiTables;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.model.Value;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Models boxed numbers and booleans, {@code Duration} and {@code TimeUnit}, by folding constants
 * such as {@code Integer.parseInt("5")} and {@code Duration.ofSeconds(5).toMillis()}.
 */
final class NumberSemantics implements LibrarySemantics {

  private static final Set<String> BOXES = ApiTables.names("boxed-numbers");
  private static final String DURATION = "java.time.Duration";
  private static final String TIME_UNIT = "java.util.concurrent.TimeUnit";
  private static final String NANOSECONDS = Durations.NANOSECONDS;

  private static final Map<String, Long> UNIT_NANOSECONDS =
      Stream.of(TimeUnit.values())
          .collect(Collectors.toUnmodifiableMap(TimeUnit::name, unit -> unit.toNanos(1)));

  private static final Map<String, String> DURATION_FACTORIES =
      ApiTables.pairs("duration-factories");

  private static final Map<String, String> CONVERSIONS = ApiTables.pairs("duration-conversions");

  @Override
  public Optional<AbstractValue> constant(String typeName, String field, Site site) {
    if (typeName.equals("java.lang.Boolean") && (field.equals("TRUE") || field.equals("FALSE"))) {
      return Optional.of(AbstractValue.known(field.equals("TRUE") ? "true" : "false", site));
    } else if (typeName.equals("java.lang.Integer") && field.equals("MAX_VALUE")) {
      return Optional.of(AbstractValue.known(Integer.toString(Integer.MAX_VALUE), site));
    } else if (typeName.equals("java.lang.Long") && field.equals("MAX_VALUE")) {
      return Optional.of(
          Scalars.ofType(AbstractValue.known(Long.toString(Long.MAX_VALUE), site), "long"));
    } else if (typeName.equals(DURATION) && field.equals("ZERO")) {
      // A length of time that is neither printed nor computed with as a whole number.

      return Optional.of(Scalars.ofType(AbstractValue.known("0", site), "double"));
    } else if (typeName.equals(TIME_UNIT) && UNIT_NANOSECONDS.containsKey(field)) {
      return Optional.of(AbstractValue.known(field, site));
    }
    return Optional.empty();
  }

  @Override
  public Optional<AbstractValue> call(Invocation invocation) {
    if (invocation.type().filter(type -> BOXES.contains(type.name())).isPresent()
        && invocation.receiver().isEmpty()) {
      return boxed(invocation);
    } else if (invocation.isOn(DURATION) && invocation.receiver().isEmpty()) {
      return durationFactory(invocation);
    } else if (CONVERSIONS.containsKey(invocation.method()) && invocation.receiver().isPresent()) {
      return conversion(invocation);
    }
    return Optional.empty();
  }

  private static Optional<AbstractValue> boxed(Invocation invocation) {
    Optional<AbstractValue> random =
        invocation
            .argument(0)
            .filter(argument -> argument.asValue() instanceof Value.Random)
            .filter(argument -> !invocation.method().startsWith("compare"));
    if (random.isPresent()) {
      return random;
    }
    return switch (invocation.method()) {
      case "valueOf", "toString", "parseInt", "parseLong", "parseBoolean", "<init>" ->
          invocation.arguments().size() == 1
              ? invocation.argument(0).map(Scalars::textOf).map(text -> boxOf(text, invocation))
              : Optional.empty();
      default -> Optional.empty();
    };
  }

  private static AbstractValue boxOf(AbstractValue text, Invocation invocation) {
    String box = invocation.type().orElseThrow().simpleName();
    if (invocation.method().equals("toString")) {
      return text;
    } else if (box.equals("Boolean")) {
      AbstractValue flag =
          Scalars.map(
              (AbstractValue.Scalar) text,
              written -> Boolean.toString(Boolean.parseBoolean(written)));
      return new AbstractValue.Scalar(flag.asValue(), flag.sources());
    }
    return Scalars.constants(text).stream().allMatch(written -> written.matches("0|-?[1-9]\\d*"))
        ? Scalars.ofType(text, box)
        : AbstractValue.derivedFrom(text.sources());
  }

  private static Optional<AbstractValue> durationFactory(Invocation invocation) {
    Optional<BigInteger> nanoseconds = Optional.empty();
    if (DURATION_FACTORIES.containsKey(invocation.method())) {
      nanoseconds =
          nanoseconds(
              invocation.argument(0), Optional.of(DURATION_FACTORIES.get(invocation.method())));
    } else if (invocation.method().equals("of")) {
      nanoseconds = Optional.empty();
    }
    return nanoseconds.map(amount ->
        invocation.newObject(
            DURATION,
            Map.of(NANOSECONDS, AbstractValue.known(amount.toString(), invocation.site()))));
  }

  private static Optional<AbstractValue> conversion(Invocation invocation) {
    Optional<BigInteger> nanoseconds =
        invocation
            .receiverAs(LibraryObject.class)
            .filter(object -> object.type().is(DURATION))
            .flatMap(object -> object.attribute(NANOSECONDS))
            .flatMap(AbstractValue::text)
            .map(BigInteger::new);
    if (nanoseconds.isEmpty()) {
      nanoseconds =
          nanoseconds(invocation.argument(0), invocation.receiver().flatMap(AbstractValue::text));
    }
    String unit = CONVERSIONS.getOrDefault(invocation.method(), "NANOSECONDS");
    BigInteger perUnit = BigInteger.valueOf(UNIT_NANOSECONDS.getOrDefault(unit, 1L));
    // A negative duration is rounded down, and a negative amount of a unit toward zero.
    return nanoseconds
        .filter(amount -> amount.signum() >= 0)
        .map(amount ->
            Scalars.ofType(
                AbstractValue.known(amount.divide(perUnit).toString(), invocation.site()), "long"));
  }

  private static Optional<BigInteger> nanoseconds(
      Optional<AbstractValue> amount, Optional<String> unit) {
    Optional<Long> perUnit = unit.map(UNIT_NANOSECONDS::get);
    return amount
        .flatMap(AbstractValue::text)
        .filter(Scalars::isNumber)
        .flatMap(text ->
            perUnit.map(factor ->
                new BigDecimal(text).toBigInteger().multiply(BigInteger.valueOf(factor))));
  }
}
