package dev.eoslint.analyzer.checker.library;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import dev.eoslint.analyzer.checker.value.Aggregate;
import dev.eoslint.analyzer.checker.value.Data;
import dev.eoslint.analyzer.checker.value.Failure;
import dev.eoslint.analyzer.checker.value.Val;
import dev.eoslint.analyzer.checker.value.Val.Num;
import dev.eoslint.analyzer.checker.value.Val.Offset;
import java.util.List;

/**
 * Helpers that the library models share for the arguments of a simulated call: calling a lambda,
 * testing a predicate, and reading a number, a key or the elements of a collection.
 */
public final class Operands {
  /** Bounds what a number in the program can make a model allocate. */
  static final int MOST_ELEMENTS = 64;

  private Operands() {}

  /** Calls the function that is argument {@code index}. */
  @CanIgnoreReturnValue
  static Val apply(LibraryCall call, int index, Val... arguments) {
    return call.host().apply(call.argument(index), List.of(arguments), call.op());
  }

  /** Calls the function that is argument {@code index} as the round of a loop. */
  @CanIgnoreReturnValue
  static Val applyTo(LibraryCall call, int index, Val element) {
    return call.host().forElement(element, () -> apply(call, index, element));
  }

  static boolean holds(LibraryCall call, Val condition) {
    return condition.equals(Val.TRUE)
        || (!condition.equals(Val.FALSE) && call.host().decide(condition, call.op().site(), true));
  }

  /** Returns whether the predicate that is the first argument accepts an element. */
  static boolean accepts(LibraryCall call, Val element) {
    return call.host()
        .forElement(element, () -> Val.of(holds(call, apply(call, 0, element))))
        .equals(Val.TRUE);
  }

  static Val operate(LibraryCall call, String operator, Val left, Val right) {
    return call.host().operate(operator, left, right, call.op().site());
  }

  public static Val not(Val value) {
    return value instanceof Data data ? data.not() : Val.of(value.equals(Val.FALSE));
  }

  /** Returns whether {@code call} waits for at most an amount and a unit of time, and gives up. */
  static boolean timesOut(LibraryCall call) {
    return call.arguments().size() == 2 && call.host().timesOut(call.op());
  }

  static boolean hasFunction(LibraryCall call) {
    return call.arguments().stream().anyMatch(call.host()::isFunction);
  }

  static List<Val> elements(LibraryCall call, int index) {
    return call.host().elements(call.argument(index));
  }

  /** Returns the arguments of a varargs method, which may be given as one array or list. */
  static List<Val> spread(LibraryCall call) {
    return call.arguments().size() == 1 && call.argument(0) instanceof Aggregate all
        ? all.elements()
        : call.arguments();
  }

  static Val first(List<Val> values) {
    return values.isEmpty() ? Val.NULL : values.get(0);
  }

  static Val last(List<Val> values) {
    return values.isEmpty() ? Val.NULL : values.get(values.size() - 1);
  }

  public static boolean isNumber(Val value) {
    return value instanceof Num || value instanceof Offset;
  }

  public static long number(Val value, long otherwise) {
    return value instanceof Num number
        ? number.value()
        : value instanceof Offset offset ? offset.value() : otherwise;
  }

  /** Returns a number as a position from 0 to {@code size}. */
  static int position(Val value, int otherwise, int size) {
    return (int) Math.max(0, Math.min(size, number(value, otherwise)));
  }

  public static Data opaque(LibraryCall call) {
    return call.derived().with(Data.OPAQUE);
  }

  static Failure failure(Val value) {
    return value instanceof Failure failure ? failure : Failure.of("RuntimeException");
  }

  /** Returns what a value is compared by in a collection. */
  static Val key(Val value) {
    if (value instanceof Num number) {
      return Num.constant(number.value());
    } else if (value instanceof Data data && data.is(Data.FILLED | Data.STALE | Data.REWRITTEN)) {
      return data.without(Data.FILLED | Data.STALE | Data.REWRITTEN);
    }
    return value instanceof Entry entry
        ? new Entry(key(entry.key()), key(entry.value()), null)
        : value;
  }

  /**
   * Returns whether a key that equals none of {@code keys} may still be one, as data may be a
   * constant.
   */
  static boolean mayBeAmong(Val key, List<Val> keys) {
    return !key.equals(Val.NULL) && keys.stream().anyMatch(each -> mayEqual(each, key));
  }

  /**
   * A key that was fetched can equal one from a record, though their symbols differ. The keys of
   * two records stay apart, as do those with a prefix each, a position or a random part.
   */
  private static boolean mayEqual(Val one, Val other) {
    if (!(one instanceof Data left && other instanceof Data right)) {
      return (one instanceof Data) != (other instanceof Data);
    }
    Data both = left.and(right);
    return left.symbol() != right.symbol()
        && !(left.is(Data.AFFIXED) && right.is(Data.AFFIXED))
        && !both.is(Data.NUMBERED | Data.RANDOM)
        && (both.fields() & (Data.OFFSET | Data.PARTITION)) == 0
        && ((left.records() & right.records()) != 0
            || (left.fields() == 0) != (right.fields() == 0));
  }

  static void found(LibraryCall call, Val key) {
    if (Data.of("", key).records() != 0) {
      call.host().finds(key, call.op());
    }
  }
}
