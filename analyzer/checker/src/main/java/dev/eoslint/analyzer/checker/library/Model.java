package dev.eoslint.analyzer.checker.library;

import dev.eoslint.analyzer.checker.value.Val;
import org.jspecify.annotations.Nullable;

/**
 * A simulated object of a library class, such as a list or a latch, that computes the results of
 * the calls on it for the model checker.
 */
interface Model extends Val {
  /** Returns the result of a call on this; {@code null} if the method is not modelled. */
  @Nullable Val answer(LibraryCall call);
}
