package dev.eoslint.drills;

/** A step of the test, such as breaking a database. */
@FunctionalInterface
public interface Action {
  /** Does the step, and returns when it has taken effect. */
  void run() throws Exception;
}
