package dev.eoslint.analyzer.checker.library;

import dev.eoslint.analyzer.checker.value.Val;
import org.jspecify.annotations.Nullable;

/** A value of a library class that answers the calls on it. */
interface Model extends Val {
  /** Returns the result of a call on this; {@code null} if the method is not modelled. */
  @Nullable Val answer(LibraryCall call);
}
