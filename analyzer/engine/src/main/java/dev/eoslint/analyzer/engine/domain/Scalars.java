package dev.eoslint.analyzer.engine.domain;

import dev.eoslint.analyzer.engine.domain.AbstractValue.Scalar;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.model.Value;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;

/**
 * Static operations on scalar abstract values (strings, numbers and booleans): concatenation,
 * comparison, conversion to another type, and listing the constants that a value can be.
 */
public final class Scalars {

  private static final Pattern WHOLE_NUMBER = Pattern.compile("-?\\d{1,18}");

  private Scalars() {}

  /** Returns the texts of {@code values} one after the other. */
  public static AbstractValue concatenation(List<AbstractValue> values) {
    Value joined =
        Value.concatenation(
            values.stream().map(Scalars::textOf).map(AbstractValue::asValue).toList());
    return new Scalar(joined, AbstractValue.union(values), ScalarType.TEXT, partsOf(values));
  }

  /**
   * Returns the constants and unknown values whose texts make up {@code values}; none if they are
   * too many.
   */
  public static List<AbstractValue> partsOf(List<AbstractValue> values) {
    List<AbstractValue> parts = new ArrayList<>();
    for (AbstractValue value : values) {
      if (value instanceof Scalar scalar && !scalar.parts().isEmpty()) {
        parts.addAll(scalar.parts());
      } else {
        parts.add(value);
      }
    }
    return parts.size() > Value.MOST_PARTS ? List.of() : List.copyOf(parts);
  }

  /** Returns {@code value} as a text: itself if it is a scalar, else an unknown text. */
  public static AbstractValue textOf(AbstractValue value) {
    Value text = value instanceof AbstractValue.Null ? Value.known("null") : value.asValue();
    // The literal 1e1 prints as 10.0.
    boolean spelledOtherwise =
        ScalarType.of(value) == ScalarType.FLOATING && !constants(value).isEmpty();
    return new Scalar(
        spelledOtherwise ? Value.unknown() : text,
        value.sources(),
        ScalarType.TEXT,
        value instanceof Scalar scalar ? scalar.parts() : List.of(value));
  }

  /** Returns the texts that {@code value} can be, or none if it can be something else too. */
  public static List<String> constants(AbstractValue value) {
    if (value.asValue() instanceof Value.OneOf several) {
      List<String> texts =
          several.alternatives().stream().flatMap(each -> each.text().stream()).toList();
      return texts.size() == several.alternatives().size() ? texts : List.of();
    }
    return value.text().map(List::of).orElse(List.of());
  }

  /** Returns whether {@code value} has more than white space, whatever its variables are. */
  public static boolean hasText(AbstractValue value) {
    return hasText(value.asValue());
  }

  private static boolean hasText(Value value) {
    if (value instanceof Value.Composite composite) {
      return composite.parts().stream().anyMatch(Scalars::hasText);
    }
    return value instanceof Value.OneOf choice
        ? choice.alternatives().stream().allMatch(Scalars::hasText)
        : value.text().filter(text -> !text.isBlank()).isPresent();
  }

  /** Returns what {@code equals} says of two values, if both are constants of one type. */
  public static Optional<Boolean> equal(AbstractValue left, AbstractValue right) {
    ScalarType one = ScalarType.of(left);
    ScalarType other = ScalarType.of(right);
    boolean comparable =
        (one == other || one == ScalarType.UNSTATED || other == ScalarType.UNSTATED)
            && one != ScalarType.FLOATING
            && other != ScalarType.FLOATING;
    return comparable
        ? left.text().flatMap(text -> right.text().map(text::equals))
        : Optional.empty();
  }

  /** Returns {@code text} as a value that was seen where {@code whole} was seen. */
  public static AbstractValue part(AbstractValue whole, String text) {
    return new Scalar(new Value.Known(text, whole.asValue().origins()), whole.sources());
  }

  /** Returns {@code scalar} with {@code change} applied to every text that is known in it. */
  public static AbstractValue map(Scalar scalar, UnaryOperator<String> change) {
    return new Scalar(map(scalar.value(), change), scalar.sources(), scalar.type(), scalar.parts());
  }

  private static Value map(Value value, UnaryOperator<String> change) {
    if (value instanceof Value.Known known) {
      return new Value.Known(change.apply(known.literal()), known.origins());
    } else if (value instanceof Value.OneOf oneOf) {
      return Value.oneOf(oneOf.alternatives().stream().map(each -> map(each, change)).toList());
    } else if (value instanceof Value.Composite composite) {
      return Value.concatenation(
          composite.parts().stream().map(each -> map(each, change)).toList());
    } else if (value instanceof Value.External external) {
      return new Value.External(
          external.name(),
          external.defaultValue().map(each -> map(each, change)),
          external.origins());
    }
    return value;
  }

  /** Returns {@code scalar} with {@code site} added to the places that show it. */
  public static AbstractValue seenAt(AbstractValue value, Site site) {
    return value instanceof Scalar scalar
        ? new Scalar(scalar.value().seenAt(site), scalar.sources(), scalar.type(), scalar.parts())
        : value;
  }

  /**
   * Returns {@code value} as a variable of the type with this simple name would hold it. A constant
   * that the conversion would change becomes unknown.
   */
  public static AbstractValue ofType(AbstractValue value, String name) {
    ScalarType type = ScalarType.of(name);
    if (value instanceof AbstractValue.Null
        && (name.equals("boolean")
            || (type.isNumeric() && Character.isLowerCase(name.charAt(0))))) {
      return AbstractValue.opaque();
    }
    if (!(value instanceof Scalar scalar) || type == ScalarType.UNSTATED) {
      return value;
    }
    boolean recoded =
        scalar.type() != type
            && scalar.type().isNumeric()
            && (type == ScalarType.CHAR
                || scalar.type() == ScalarType.CHAR
                || scalar.type() == ScalarType.FLOATING);
    boolean changed =
        type.isNumeric()
            && constants(value).stream().anyMatch(text -> recoded || overflows(text, name));
    return new Scalar(
        changed ? Value.unknown() : scalar.value(), scalar.sources(), type, scalar.parts());
  }

  private static boolean overflows(String text, String type) {
    int bits =
        switch (type) {
          case "byte", "Byte" -> Byte.SIZE;
          case "short", "Short" -> Short.SIZE;
          case "int", "Integer" -> Integer.SIZE;
          default -> Long.SIZE;
        };
    return text.length() > 2 && text.matches("-?\\d+") && new BigInteger(text).bitLength() >= bits;
  }

  /** Returns whether any of {@code values} is certainly a {@code long}. */
  public static boolean anyLong(AbstractValue... values) {
    return Arrays.stream(values).anyMatch(value -> value instanceof Scalar one && one.isLong());
  }

  /** Returns whether {@code text} is a decimal integer. */
  public static boolean isNumber(String text) {
    return WHOLE_NUMBER.matcher(text).matches();
  }
}
