package dev.eoslint.analyzer.checker.program;

import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Which rows a query selects, as far as a write of the same record can change that.
 *
 * @param criteria the tests that each selected row passes
 * @param demandsRow whether the call throws if it finds no row
 */
public record Selection(List<Criterion> criteria, boolean demandsRow, Placeholders placeholders) {

  /** The selection of a lookup whose condition is not known. */
  public static final Selection UNKNOWN = new Selection(List.of(), false, Placeholders.NONE);

  /** How the value of a column compares with an operand. */
  public enum Order {
    LESS,
    EQUAL,
    GREATER;

    /** Returns the order for the result of {@code compareTo}. */
    public static Order of(int comparison) {
      return comparison == 0 ? EQUAL : comparison < 0 ? LESS : GREATER;
    }
  }

  /** How a criterion tests its column. */
  public enum Operator {
    IN,
    NOT_IN,
    LESS,
    AT_MOST,
    GREATER,
    AT_LEAST,
    NULL,
    NOT_NULL,
    OTHER;

    /** Returns whether a value passes that has this order to the operand. */
    public boolean accepts(Order order) {
      return switch (this) {
        case IN -> order == Order.EQUAL;
        case NOT_IN -> order != Order.EQUAL;
        case LESS -> order == Order.LESS;
        case AT_MOST -> order != Order.GREATER;
        case GREATER -> order == Order.GREATER;
        case AT_LEAST -> order != Order.LESS;
        case NULL, NOT_NULL, OTHER -> false;
      };
    }

    /**
     * Returns whether a value passes that has one of these orders; empty if that depends on which.
     */
    public Optional<Boolean> accepts(Set<Order> possible) {
      long accepted = possible.stream().filter(this::accepts).count();
      return accepted == 0 || accepted == possible.size()
          ? Optional.of(accepted > 0)
          : Optional.empty();
    }

    /** Returns the operator that holds when this one does not. */
    public Operator negated() {
      return switch (this) {
        case IN -> NOT_IN;
        case NOT_IN -> IN;
        case LESS -> AT_LEAST;
        case AT_MOST -> GREATER;
        case GREATER -> AT_MOST;
        case AT_LEAST -> LESS;
        case NULL -> NOT_NULL;
        case NOT_NULL -> NULL;
        case OTHER -> OTHER;
      };
    }

    /** Returns the operator for swapped operands. */
    public Operator mirrored() {
      return switch (this) {
        case LESS -> GREATER;
        case AT_MOST -> AT_LEAST;
        case GREATER -> LESS;
        case AT_LEAST -> AT_MOST;
        default -> this;
      };
    }
  }

  /**
   * A test of one column.
   *
   * @param column its name, which the constructor brings into the form of {@link
   *     WriteDetails#columnName}
   * @param constants the texts, booleans or enum constants that it is compared with; none unless
   *     all are known
   * @param variable how the code gets the value of a key, if that is known. Equal texts stand for
   *     the same value
   */
  public record Criterion(
      String column, Operator operator, List<String> constants, Optional<String> variable) {
    public Criterion {
      column = WriteDetails.columnName(column);
    }

    /** Returns the test against these values, each of which is empty if it is no constant. */
    public static Criterion against(
        String column, Operator operator, List<Optional<String>> values) {
      return new Criterion(
          column,
          operator,
          values.contains(Optional.empty())
              ? List.of()
              : values.stream().flatMap(Optional::stream).toList(),
          Optional.empty());
    }

    /** Returns the same test with this {@link #variable}. */
    public Criterion against(Optional<String> value) {
      return new Criterion(column, operator, constants, value);
    }

    /** Returns whether it only compares the column with a variable, as a lookup by key does. */
    public boolean isOfKey() {
      return operator == Operator.IN && constants.isEmpty();
    }
  }
}
