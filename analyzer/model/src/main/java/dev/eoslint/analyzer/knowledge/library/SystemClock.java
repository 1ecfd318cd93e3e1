package dev.eoslint.analyzer.knowledge.library;

import java.util.Set;

/** The static methods of the JDK with which code measures how long a step takes. */
public final class SystemClock {
  private static final Set<String> METHODS = Set.of("nanoTime", "currentTimeMillis");

  private SystemClock() {}

  /** Returns whether {@code receiver.method()}, as written, reads the clock. */
  public static boolean isReadBy(String receiver, String method) {
    return receiver.equals("System") && METHODS.contains(method);
  }
}
