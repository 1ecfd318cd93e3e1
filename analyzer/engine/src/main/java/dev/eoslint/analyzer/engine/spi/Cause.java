package dev.eoslint.analyzer.engine.spi;

import java.util.Optional;

/**
 * What {@code getCause()} returns for an exception that a library call throws: an exception of a
 * known class, or none. It is part of a {@link Failure}.
 *
 * @param exception qualified name of the class of the cause; handlers must expect an instance of
 *     exactly that class. Absent when there is no cause
 */
public record Cause(Optional<String> exception) {

  /** Returns that an exception has no cause. */
  public static Cause none() {
    return new Cause(Optional.empty());
  }

  /** Returns that an exception is caused by one of the class {@code exception}. */
  public static Cause of(String exception) {
    return new Cause(Optional.of(exception));
  }
}
