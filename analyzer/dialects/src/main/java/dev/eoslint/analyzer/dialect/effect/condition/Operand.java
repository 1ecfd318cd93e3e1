package dev.eoslint.analyzer.dialect.effect.condition;

import dev.eoslint.analyzer.checker.program.Selection.Order;
import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.domain.Term;
import java.math.BigDecimal;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;

/** A value that a write stores, or that its condition compares a column with. */
public sealed interface Operand {

  /** What a retry has in the place of an operand, from the most stable to the least. */
  enum InRetry {
    SAME,
    /** A new one, such as the time or a random id. */
    NEW,
    /** Whatever it then reads from the store that is written. */
    READ_AGAIN
  }

  /** SQL's {@code NULL}, or a missing field. */
  record Absent() implements Operand {}

  /** A text, number, boolean or enum constant. */
  record Constant(String text) implements Operand {

    /** Booleans count as 0 and 1, as many databases store them. */
    private Optional<BigDecimal> number() {
      try {
        return Optional.of(
            switch (text.toLowerCase(Locale.ROOT)) {
              case "true" -> BigDecimal.ONE;
              case "false" -> BigDecimal.ZERO;
              default -> new BigDecimal(text);
            });
      } catch (NumberFormatException noNumber) {
        return Optional.empty();
      }
    }
  }

  /** A value of the program that is no constant. */
  record Variable(AbstractValue value, InRetry inRetry) implements Operand {}

  /**
   * A value of which only the name is known, such as a placeholder whose binding is not seen.
   *
   * @param inRetry as far as its name tells
   */
  record Named(String name, InRetry inRetry) implements Operand {}

  /** An expression that the store computes, as the sequence of its tokens. */
  record Computed(List<Operand> parts) implements Operand {}

  /** An operand plus a constant. */
  record Offset(Operand base, BigDecimal amount) implements Operand {}

  /** One of several operands, which a branch of the program chooses. */
  record OneOf(List<Operand> alternatives) implements Operand {}

  /** Returns what a retry has in its place. */
  default InRetry inRetry() {
    return partsOf(this).stream()
        .map(Operand::inRetry)
        .max(InRetry::compareTo)
        .orElse(InRetry.SAME);
  }

  /** Returns the values of the program that it is made of. */
  default List<AbstractValue> values() {
    return this instanceof Variable variable
        ? List.of(variable.value)
        : partsOf(this).stream().flatMap(part -> part.values().stream()).toList();
  }

  private static List<Operand> partsOf(Operand operand) {
    return switch (operand) {
      case Computed computed -> computed.parts;
      case OneOf choice -> choice.alternatives;
      case Offset offset -> List.of(offset.base);
      default -> List.of();
    };
  }

  /** Returns the orders that this operand can have to {@code other} in one run. */
  default Set<Order> ordersTo(Operand other) {
    if (isSame(this, other)) {
      return EnumSet.of(Order.EQUAL);
    } else if (this instanceof OneOf || other instanceof OneOf) {
      Set<Order> any = EnumSet.noneOf(Order.class);
      for (Operand mine : alternatives(this)) {
        alternatives(other).forEach(theirs -> any.addAll(mine.ordersTo(theirs)));
      }
      return any;
    } else if (this instanceof Constant mine && other instanceof Constant theirs) {
      return mine.number().isPresent() && theirs.number().isPresent()
          ? EnumSet.of(Order.of(mine.number().get().compareTo(theirs.number().get())))
          : EnumSet.of(Order.LESS, Order.GREATER);
    } else if (isSame(shifted(this).base, shifted(other).base)) {
      return EnumSet.of(Order.of(shifted(this).amount.compareTo(shifted(other).amount)));
    }
    return areUnrelated(this, other)
        ? EnumSet.of(Order.LESS, Order.GREATER)
        : EnumSet.allOf(Order.class);
  }

  private static List<Operand> alternatives(Operand operand) {
    return operand instanceof OneOf choice ? choice.alternatives : List.of(operand);
  }

  private static Offset shifted(Operand operand) {
    return operand instanceof Offset offset ? offset : new Offset(operand, BigDecimal.ZERO);
  }

  /** The interpreter's values are equal if it knows the same of them, which proves nothing. */
  @SuppressWarnings("ReferenceEquality")
  private static boolean isSame(Operand one, Operand other) {
    if (one instanceof Variable mine && other instanceof Variable theirs) {
      Optional<Term> term = mine.value.term();
      return term.isPresent() ? term.equals(theirs.value.term()) : mine.value == theirs.value;
    } else if (one instanceof Computed mine && other instanceof Computed theirs) {
      return mine.parts.size() == theirs.parts.size()
          && IntStream.range(0, mine.parts.size())
              .allMatch(index -> isSame(mine.parts.get(index), theirs.parts.get(index)));
    } else if (one instanceof Constant mine && other instanceof Constant theirs) {
      return mine.text.equalsIgnoreCase(theirs.text);
    }
    return one instanceof Named && one.equals(other);
  }

  /**
   * Two different fields of the input are taken to differ, and so is a new value from any other.
   */
  private static boolean areUnrelated(Operand one, Operand other) {
    if (one.inRetry() != other.inRetry()) {
      return one.inRetry() == InRetry.NEW || other.inRetry() == InRetry.NEW;
    }
    return one instanceof Variable mine
        && other instanceof Variable theirs
        && mine.value.term().isPresent()
        && theirs.value.term().filter(mine.value.term().get()::isUnrelatedTo).isPresent();
  }
}
