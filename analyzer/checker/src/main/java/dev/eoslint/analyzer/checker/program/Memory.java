package dev.eoslint.analyzer.checker.program;

import org.jspecify.annotations.Nullable;

/**
 * Describes a mutable field for the model checker: its initial value, and whether code outside the
 * program changes it during a run, as a shutdown hook does with a stop flag.
 *
 * @param initial makes its value in an object that the program does not create: a constant, or a
 *     call of the constructor of an empty collection or an atomic variable. {@code null} if
 *     unknown.
 */
public record Memory(@Nullable Op initial, Sharing sharing) {
  /** What code outside the program does with the field. */
  public enum Sharing {
    NONE,
    /** It sets this boolean, as a shutdown hook or a {@code stop()} method does. */
    SIGNAL,
    /** It takes the elements out of this list or queue, on another thread or at a later time. */
    DRAINED,
    /** It fills this map or set, from which the program only takes entries. */
    FILLED
  }
}
