package dev.eoslint.analyzer.dialect.effect.condition;

import dev.eoslint.analyzer.checker.program.RowMatch;
import dev.eoslint.analyzer.checker.program.Selection.Operator;
import dev.eoslint.analyzer.checker.program.Selection.Order;
import dev.eoslint.analyzer.dialect.effect.condition.Operand.InRetry;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * A test of one column in the condition of a write. On a collection, {@code IN} asks whether it
 * holds an operand.
 */
public record Comparison(String column, Operator operator, List<Operand> operands) {

  /** Returns whether a retry passes this test, after the first run has made {@code change}. */
  public Rematch after(Change change) {
    return new Rematch(match(change), column, asksForLastValue(change));
  }

  /** Returns whether it tests for equality with the value of the record that the write stores. */
  private boolean asksForLastValue(Change change) {
    return (operator == Operator.IN || operator == Operator.NOT_IN)
        && change.kind() == Change.Kind.SET
        && !(change.value() instanceof Operand.Constant)
        && operands.stream()
            .anyMatch(operand -> change.value().ordersTo(operand).equals(Set.of(Order.EQUAL)));
  }

  private RowMatch match(Change change) {
    if (operator == Operator.OTHER || change.kind() == Change.Kind.UNKNOWN) {
      return RowMatch.UNKNOWN;
    } else if (operator == Operator.NULL || operator == Operator.NOT_NULL) {
      return change.kind() == Change.Kind.REMOVE
          ? RowMatch.UNKNOWN
          : RowMatch.of(Optional.of(clears(change) == (operator == Operator.NULL)));
    } else if (clears(change)) {
      // A missing value differs from all others in MongoDB, and from none in SQL.
      return operator == Operator.NOT_IN ? RowMatch.UNKNOWN : RowMatch.NO_LONGER;
    }
    List<Rematch> each =
        operands.stream().map(operand -> new Rematch(match(change, operand), column)).toList();
    return (operator == Operator.NOT_IN ? Rematch.ofAll(each) : Rematch.ofAny(each)).match();
  }

  private static boolean clears(Change change) {
    return change.kind() == Change.Kind.SET && change.value() instanceof Operand.Absent;
  }

  private RowMatch match(Change change, Operand operand) {
    if (operand.inRetry() == InRetry.READ_AGAIN) {
      // An optimistic lock: the retry expects what the first run has stored.
      return operator == Operator.IN ? RowMatch.MATCHES : RowMatch.UNKNOWN;
    } else if (change.kind() == Change.Kind.COUNT) {
      // A bound on a counter, such as stock >= 1, may hold after the change as it did before.
      return operator == Operator.IN && operands.size() == 1
          ? RowMatch.NO_LONGER
          : RowMatch.AS_BEFORE;
    }
    Set<Order> orders = EnumSet.copyOf(change.value().ordersTo(operand));
    if (operand.inRetry() == InRetry.NEW) {
      return ofNewOperand(orders);
    }
    switch (change.kind()) {
      case ADD, REMOVE -> {
        return ofElement(change.kind() == Change.Kind.ADD, orders);
      }
      // The old content has passed the test, so it can only let a retry pass that the value fails.
      case RAISE -> {
        return ofBound(Order.GREATER, orders);
      }
      case LOWER -> {
        return ofBound(Order.LESS, orders);
      }
      default -> {
        return RowMatch.of(operator.accepts(orders));
      }
    }
  }

  /** A retry compares with another id or a later time, which is also past one that was stored. */
  private RowMatch ofNewOperand(Set<Order> orders) {
    boolean stored = orders.equals(Set.of(Order.EQUAL));
    return operator == Operator.NOT_IN || (stored && operator.accepts(Order.LESS))
        ? RowMatch.MATCHES
        : RowMatch.UNKNOWN;
  }

  private RowMatch ofElement(boolean adds, Set<Order> orders) {
    if (operator != Operator.IN && operator != Operator.NOT_IN) {
      return RowMatch.UNKNOWN;
    } else if (!orders.contains(Order.EQUAL)) {
      return RowMatch.AS_BEFORE;
    }
    return orders.size() > 1
        ? RowMatch.UNKNOWN
        : RowMatch.of(Optional.of(adds == (operator == Operator.IN)));
  }

  /** Judges a column that only moves in one direction, at least as far as the value. */
  private RowMatch ofBound(Order direction, Set<Order> orders) {
    if (operator == Operator.IN || operator == Operator.NOT_IN) {
      return RowMatch.UNKNOWN;
    }
    return operator.accepts(direction) ? RowMatch.MATCHES : RowMatch.of(operator.accepts(orders));
  }
}
