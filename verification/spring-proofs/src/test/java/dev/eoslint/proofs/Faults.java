package dev.eoslint.proofs;

/** Source code that makes a listener of a {@link PastedService} fail once. */
final class Faults {
  /** A statement that throws when its class gets there for the first time. */
  static final String FIRST_ATTEMPT = "Attempts.failFirst(getClass());";

  /** The class that it needs. */
  static final String ATTEMPTS =
      """
      class Attempts {
        static final java.util.Set<Class<?>> FAILED = java.util.concurrent.ConcurrentHashMap.newKeySet();

        static void failFirst(Class<?> listener) {
          if (FAILED.add(listener)) {
            throw new IllegalStateException("The first attempt fails");
          }
        }
      }
      """;

  private Faults() {}
}
