package dev.eoslint.analyzer.checker.value;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Any value that a variable or expression has while the model checker simulates a program, such as
 * a literal, a number, an input record or symbolic {@link Data}. Library models add their own
 * kinds.
 */
public interface Val {
  Val NULL = new Literal(null);
  Val TRUE = new Literal(true);
  Val FALSE = new Literal(false);

  static Val of(boolean value) {
    return value ? TRUE : FALSE;
  }

  /** Returns the values that it holds, whose data flows into whatever is made of it. */
  static Iterable<Val> partsOf(Val value) {
    return value instanceof Composite whole ? whole.parts() : List.of();
  }

  /** A value that holds others. A default method in {@link Val} could deadlock class loading. */
  interface Composite extends Val {
    Iterable<Val> parts();
  }

  /** {@code null}, a boolean, or a string or enum constant by its text. */
  record Literal(@Nullable Object value) implements Val, Ingredient {}

  /** An exact number. */
  record Num(long value, Origin origin) implements Val {
    public static Num constant(long value) {
      return new Num(value, Origin.CONSTANT);
    }

    public static Num size(long value) {
      return new Num(value, Origin.SIZE);
    }
  }

  /** Where a number comes from, which decides how a comparison with it is simulated. */
  enum Origin {
    CONSTANT,
    /** An index or a number of attempts. */
    COUNTER,
    /** The status of a successful response, which is whichever of them the code expects. */
    SUCCESS,
    /** A number of records, which stands for larger ones too: it may or may not reach a limit. */
    SIZE
  }

  /**
   * An input record, or the message or payload that a listener gets for it.
   *
   * @param index its bit in a set of records
   */
  record Rec(int index, int partition, int offset) implements Val {}

  /** A {@code TopicPartition}, or the number of a partition. */
  record Partition(int number) implements Val {}

  /** An offset, as a number or an {@code OffsetAndMetadata}. */
  record Offset(int value) implements Val {}
}
