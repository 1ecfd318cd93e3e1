package dev.eoslint.analyzer.engine.interpreter;

import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.domain.AbstractValue.Scalar;
import dev.eoslint.analyzer.engine.domain.Frame;
import dev.eoslint.analyzer.engine.domain.ScalarType;
import dev.eoslint.analyzer.engine.domain.Scalars;
import dev.eoslint.analyzer.engine.query.RangeIndexes;
import dev.eoslint.analyzer.engine.state.Constants;
import dev.eoslint.analyzer.engine.state.HeapObject;
import dev.eoslint.analyzer.engine.state.State;
import dev.eoslint.analyzer.ir.Expression;
import dev.eoslint.analyzer.model.CommonPart;
import dev.eoslint.analyzer.model.Provenance;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.model.Value;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Applies Java's arithmetic, comparison and string concatenation operators to abstract values. It
 * folds constants, and otherwise gives an unknown value that keeps the data flow of the operands.
 */
final class Operators {

  private static final Set<String> ARITHMETIC = Set.of("-", "*", "/", "%");

  private Operators() {}

  /** Returns the result of an operator that evaluates both sides, other than {@code +}. */
  static AbstractValue binary(
      Expression.Binary binary, AbstractValue left, AbstractValue right, ExecutionContext at) {
    State state = at.state();
    return switch (binary.operator()) {
      case "==" ->
          same(left, right, binary, state)
              .orElseGet(() -> isNothing(right) ? left.saying(true) : derivedFrom(left, right));
      case "!=" ->
          same(left, right, binary, state)
              .map(equal -> opposite(equal, binary.site()))
              .orElseGet(() -> isNothing(right) ? left.saying(false) : derivedFrom(left, right));
      default -> arithmetic(binary, left, right, at.frame());
    };
  }

  /** Returns an undecided {@code &&} or {@code ||}; {@code n != null && n > 0} is one answer. */
  static AbstractValue logical(AbstractValue left, AbstractValue right) {
    return left.reply().equals(right.reply())
        ? right.saying(false).withSources(left.sources())
        : derivedFrom(left, right);
  }

  private static boolean isNothing(AbstractValue value) {
    return value instanceof AbstractValue.Null || isZero(value);
  }

  private static boolean isZero(AbstractValue value) {
    return value.text().filter("0"::equals).isPresent();
  }

  /** Returns a value of which only is known what flows into it. */
  static AbstractValue derivedFrom(AbstractValue left, AbstractValue right) {
    return AbstractValue.derivedFrom(AbstractValue.union(List.of(left, right)));
  }

  /** Returns the sum of {@code values}: numbers are added until a text comes. */
  static AbstractValue sum(List<AbstractValue> values, Site site) {
    List<AbstractValue> pending = new ArrayList<>(List.of(values.get(0)));
    for (AbstractValue operand : values.subList(1, values.size())) {
      if (pending.size() == 1 && isNumeric(pending.get(0)) && isNumeric(operand)) {
        pending.set(0, add(pending.get(0), operand, site));
      } else {
        pending.add(operand);
      }
    }
    if (pending.size() == 1) {
      return pending.get(0);
    }
    AbstractValue joined = Scalars.concatenation(pending);
    return pending.stream().anyMatch(each -> ScalarType.of(each) == ScalarType.TEXT)
        ? joined
        : new Scalar(
            joined.asValue(), joined.sources(), ScalarType.UNSTATED, Scalars.partsOf(pending));
  }

  private static boolean isNumeric(AbstractValue value) {
    ScalarType type = ScalarType.of(value);
    return type.isNumeric()
        || (type == ScalarType.UNSTATED
            && Scalars.constants(value).stream().anyMatch(Scalars::isNumber));
  }

  private static Optional<BigInteger> wholeNumber(AbstractValue value) {
    return switch (ScalarType.of(value)) {
      case INT, LONG, UNSTATED -> value.text().filter(Scalars::isNumber).map(BigInteger::new);
      case TEXT, CHAR, FLOATING -> Optional.empty();
    };
  }

  /** A sum that is not computed still differs per instance, or is random, if an operand does. */
  private static AbstractValue add(AbstractValue left, AbstractValue right, Site site) {
    Optional<BigInteger> a = wholeNumber(left);
    Optional<BigInteger> b = wholeNumber(right);
    if (a.isPresent() && b.isPresent()) {
      return number(a.get().add(b.get()), left, right, site);
    } else if (areComputedAlike(left, right)) {
      return computed(left, right);
    }
    List<Value> parts =
        Stream.of(left, right)
            .map(each ->
                Scalars.constants(each).isEmpty() ? each.asValue() : CommonPart.COMPUTED.value())
            .toList();
    return new Scalar(Value.concatenation(parts), AbstractValue.union(List.of(left, right)));
  }

  private static boolean areComputedAlike(AbstractValue left, AbstractValue right) {
    return Provenance.isComputedAlike(left.asValue())
        && Provenance.isComputedAlike(right.asValue());
  }

  private static AbstractValue computed(AbstractValue left, AbstractValue right) {
    return new Scalar(CommonPart.COMPUTED.value(), AbstractValue.union(List.of(left, right)));
  }

  /** Returns the result of an operation on numbers, a {@code long} if one of them is. */
  private static AbstractValue number(
      BigInteger result, AbstractValue left, AbstractValue right, Site site) {
    return Scalars.ofType(
        AbstractValue.known(result.toString(), site),
        Scalars.anyLong(left, right) ? "long" : "int");
  }

  private static AbstractValue arithmetic(
      Expression.Binary binary, AbstractValue left, AbstractValue right, Frame frame) {
    Optional<BigInteger> a = wholeNumber(left);
    Optional<BigInteger> b = wholeNumber(right);
    if (binary.operator().equals(">") && isZero(right) && a.isEmpty()) {
      return left.saying(false);
    } else if (a.isEmpty() || b.isEmpty()) {
      // next++ % size starts at the same value, whatever the size is.
      boolean wraps =
          binary.operator().equals("%") && left.asValue().equals(CommonPart.COUNTER.value());
      return wraps || (ARITHMETIC.contains(binary.operator()) && areComputedAlike(left, right))
          ? computed(left, right)
          : index(binary, left, right, frame).orElseGet(() -> derivedFrom(left, right));
    }
    boolean divides = binary.operator().equals("/") || binary.operator().equals("%");
    if (divides && b.get().signum() == 0) {
      return AbstractValue.opaque();
    }
    int order = a.get().compareTo(b.get());
    return switch (binary.operator()) {
      case "-" -> number(a.get().subtract(b.get()), left, right, binary.site());
      case "*" -> number(a.get().multiply(b.get()), left, right, binary.site());
      case "/" -> number(a.get().divide(b.get()), left, right, binary.site());
      case "%" -> number(a.get().remainder(b.get()), left, right, binary.site());
      case "<" -> truth(order < 0, binary.site());
      case "<=" -> truth(order <= 0, binary.site());
      case ">" -> truth(order > 0, binary.site());
      case ">=" -> truth(order >= 0, binary.site());
      default -> AbstractValue.opaque();
    };
  }

  /** {@code hash & 7} is {@code hash % 8}, while {@code hash & 0x7fffffff} only drops the sign. */
  private static Optional<AbstractValue> index(
      Expression.Binary binary, AbstractValue left, AbstractValue right, Frame frame) {
    boolean masks =
        binary.operator().equals("&")
            && wholeNumber(right)
                .filter(mask -> mask.signum() > 0 && mask.bitLength() <= Byte.SIZE)
                .isPresent();
    return masks || binary.operator().equals("%")
        ? RangeIndexes.remainder(binary.left(), left, right, frame)
        : Optional.empty();
  }

  private static AbstractValue truth(boolean value, Site site) {
    return AbstractValue.known(Boolean.toString(value), site);
  }

  /** Returns what {@code !} makes of a value. */
  static AbstractValue not(AbstractValue operand, Site site) {
    return operand.isKnown(true) || operand.isKnown(false)
        ? opposite(operand, site)
        : operand.saying(true);
  }

  private static AbstractValue opposite(AbstractValue value, Site site) {
    return truth(!value.isKnown(true), site);
  }

  /** Returns what the sign {@code -} makes of a value. */
  static AbstractValue negative(AbstractValue operand) {
    if (!(operand instanceof Scalar scalar)) {
      return AbstractValue.derivedFrom(operand.sources());
    }
    return wholeNumber(scalar).isPresent()
        ? Scalars.ofType(
            Scalars.map(scalar, text -> new BigInteger(text).negate().toString()),
            scalar.isLong() ? "long" : "int")
        : new Scalar(Value.unknown(), scalar.sources());
  }

  private static Optional<AbstractValue> same(
      AbstractValue left, AbstractValue right, Expression.Binary written, State state) {
    return sameValue(left, right)
        .filter(equal -> !equal || !mayBeCopies(left, written))
        .or(() -> sameNull(left, right, state))
        .or(() -> Constants.areSameOfEnum(left, right, state))
        .map(equal -> truth(equal, written.site()));
  }

  /** Returns whether two scalars have the same value, as a switch compares them. */
  static Optional<Boolean> sameValue(AbstractValue left, AbstractValue right) {
    return wholeNumber(left)
        .flatMap(number -> wholeNumber(right).map(number::equals))
        .or(() -> Scalars.equal(left, right));
  }

  /** Equal strings need not be the same object, and nor do boxes outside the range of a byte. */
  private static boolean mayBeCopies(AbstractValue value, Expression.Binary written) {
    return ScalarType.of(value) == ScalarType.TEXT
        || (wholeNumber(value).filter(number -> number.bitLength() >= Byte.SIZE).isPresent()
            && !(written.left() instanceof Expression.Literal
                || written.right() instanceof Expression.Literal));
  }

  private static Optional<Boolean> sameNull(AbstractValue left, AbstractValue right, State state) {
    boolean leftNull = left instanceof AbstractValue.Null;
    boolean rightNull = right instanceof AbstractValue.Null;
    if (leftNull && rightNull) {
      return Optional.of(true);
    }
    boolean different =
        (rightNull && isObject(left, state)) || (leftNull && isObject(right, state));
    return different ? Optional.of(false) : Optional.empty();
  }

  /** An object that the code was seen to create is not {@code null}; one from outside may be. */
  private static boolean isObject(AbstractValue value, State state) {
    if (value instanceof Scalar scalar) {
      return scalar.value() instanceof Value.Known || Scalars.hasText(scalar);
    }
    return state.object(value, HeapObject.class).filter(HeapObject::isCreated).isPresent();
  }
}
