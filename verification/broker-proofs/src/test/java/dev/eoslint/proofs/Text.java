package dev.eoslint.proofs;

import java.util.Objects;

/** Puts what was observed into words. */
final class Text {

  private Text() {}

  /** Names the cause of an exception. */
  static String ofCause(Throwable exception) {
    return of(Objects.requireNonNull(exception.getCause()));
  }

  /** Names an exception. */
  static String of(Throwable exception) {
    return exception.getClass().getSimpleName();
  }
}
