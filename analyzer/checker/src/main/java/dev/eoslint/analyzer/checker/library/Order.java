package dev.eoslint.analyzer.checker.library;

import dev.eoslint.analyzer.checker.value.Val;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The model checker's model of a {@code Comparator} from a factory method such as {@code
 * Comparator.comparing}, with the sorting that uses it. Only numbers, offsets and partitions are
 * ordered; other values tie.
 *
 * @param key the call whose first argument extracts what is compared; {@code null} for the element
 */
record Order(@Nullable LibraryCall key, boolean reversed) implements Model {
  static @Nullable Val create(LibraryCall call) {
    return switch (call.method()) {
      case "naturalOrder", "reverseOrder" -> new Order(null, call.method().equals("reverseOrder"));
      case "comparing", "comparingLong", "comparingInt" -> new Order(call, false);
      default -> null;
    };
  }

  @Override
  public @Nullable Val answer(LibraryCall call) {
    return call.method().equals("reversed")
        ? new Order(key, !reversed)
        : call.method().startsWith("thenComparing") ? this : null;
  }

  /** Compares numbers; other values tie, so that they keep the order in which they came. */
  static int natural(Val left, Val right) {
    if (left instanceof Partition one && right instanceof Partition other) {
      return Integer.compare(one.number(), other.number());
    }
    return Operands.isNumber(left) && Operands.isNumber(right)
        ? Long.compare(Operands.number(left, 0), Operands.number(right, 0))
        : 0;
  }

  static int compare(LibraryCall call, Val comparator, Val left, Val right) {
    if (comparator instanceof Order order) {
      return (order.reversed ? -1 : 1) * natural(order.keyOf(left), order.keyOf(right));
    }
    return call.host().isFunction(comparator)
        ? Long.signum(
            Operands.number(call.host().apply(comparator, List.of(left, right), call.op()), 0))
        : natural(left, right);
  }

  private Val keyOf(Val element) {
    return key == null ? element : Operands.apply(key, 0, element);
  }

  /** Sorts by insertion, which unlike {@code List.sort} accepts an inconsistent comparator. */
  static List<Val> sorted(LibraryCall call, Val comparator, List<Val> values) {
    List<Val> result = new ArrayList<>();
    for (Val value : values) {
      int index = result.size();
      while (index > 0 && compare(call, comparator, result.get(index - 1), value) > 0) {
        index--;
      }
      result.add(index, value);
    }
    return result;
  }
}
