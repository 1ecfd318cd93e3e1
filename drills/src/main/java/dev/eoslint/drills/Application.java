package dev.eoslint.drills;

/** Starts an instance of the application under test. A drill may do so several times. */
@FunctionalInterface
public interface Application {
  /**
   * Starts the instance, and returns while it runs.
   *
   * @return what stops it in an orderly way: it finishes the current record and closes its consumer
   */
  AutoCloseable start() throws Exception;
}
