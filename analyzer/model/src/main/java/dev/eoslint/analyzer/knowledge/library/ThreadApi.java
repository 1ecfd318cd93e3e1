package dev.eoslint.analyzer.knowledge.library;

import java.util.Optional;
import java.util.Set;

/**
 * The JDK's ways to make threads and executors and to bind scoped values, by qualified type. Their
 * calls are usually chained or assigned to a {@code var}, so the sources name none of the types.
 */
public final class ThreadApi {
  private static final String THREAD = "java.lang.Thread";
  private static final String BUILDER = THREAD + ".Builder";
  private static final String FACTORY = "java.util.concurrent.ThreadFactory";
  private static final String EXECUTORS = "java.util.concurrent.Executors";
  private static final String SCOPED_VALUE = "java.lang.ScopedValue";
  private static final String CARRIER = SCOPED_VALUE + ".Carrier";

  private ThreadApi() {}

  /** Returns the type of the result of a call that makes one of these objects. */
  public static Optional<String> resultOf(String type, String method) {
    if (makesThread(type, method)) {
      return Optional.of(THREAD);
    } else if (type.startsWith(BUILDER)) {
      return Optional.of(method.equals("factory") ? FACTORY : BUILDER);
    } else if (type.equals(EXECUTORS) && method.startsWith("new")) {
      return Optional.of("java.util.concurrent.ExecutorService");
    }
    return Optional.ofNullable(
        switch (method) {
          case "ofVirtual", "ofPlatform" -> type.equals(THREAD) ? BUILDER : null;
          case "defaultThreadFactory" -> type.equals(EXECUTORS) ? FACTORY : null;
          case "where" -> type.startsWith(SCOPED_VALUE) ? CARRIER : null;
          default -> null;
        });
  }

  /** Returns whether a call returns a thread for its argument, started or not. */
  public static boolean makesThread(String type, String method) {
    return startsThread(type, method)
        || (type.startsWith(BUILDER) && method.equals("unstarted"))
        || (type.equals(FACTORY) && method.equals("newThread"));
  }

  /** Returns whether a call starts a thread for its argument. */
  public static boolean startsThread(String type, String method) {
    return (type.startsWith(BUILDER) && method.equals("start"))
        || (type.equals(THREAD) && method.equals("startVirtualThread"));
  }

  /** Returns whether a call runs its last argument in place. Only previews had the static forms. */
  public static boolean runsInScope(String type, String method) {
    return (type.equals(CARRIER) && Set.of("run", "call", "get").contains(method))
        || (type.equals(SCOPED_VALUE) && method.endsWith("Where"));
  }

  /** Returns whether {@code close()} waits for all tasks. It does not throw their failures. */
  public static boolean waitsOnClose(String type) {
    return type.equals(LibraryTypes.ONE_THREAD)
        || (type.startsWith("java.") && LibraryTypes.isExecutor(type));
  }
}
