package dev.eoslint.analyzer.checker.value;

import org.jspecify.annotations.Nullable;

/**
 * What has flowed into symbolic {@link Data}, other than parts of a record. Two runs are compared
 * by the ingredients of what they send. A {@link Val.Literal} is one too.
 */
public interface Ingredient {

  /** Returns the ingredients of two values, of which either may have none. */
  @SuppressWarnings("ReferenceEquality") // comparing the trees would cost more than a spare node
  static @Nullable Ingredient both(@Nullable Ingredient one, @Nullable Ingredient other) {
    return one == null || one == other ? other : other == null ? one : new Both(one, other);
  }

  /** A node of the tree of ingredients. */
  record Both(Ingredient one, Ingredient other) implements Ingredient {}

  /** The operands of a calculation, whose result no longer shows what they were. */
  record Calculated(Ingredient operands) implements Ingredient {}

  /** The constant texts that are joined to data of a record, in their order. */
  record Affix(String texts) implements Ingredient {}

  /** An object of this class. */
  record Type(String name) implements Ingredient {}

  /** A method that was not run, and may have added anything. */
  record Code(String type, String method) implements Ingredient {}

  /** A row that a lookup has loaded. */
  record Row(String store) implements Ingredient {}

  /** The answer of a check, where the writes for the record have decided it. */
  record Answer(String store, boolean positive) implements Ingredient {}

  /** A column with the value that it had before the record's first delivery. */
  record Column(String store, String name) implements Ingredient {}

  /** A choice between values that depends on stored state, and that was not decided. */
  record Undecided() implements Ingredient {}

  /** A value whose class is an ingredient of what is made of it. */
  interface Typed {
    Type type();
  }
}
