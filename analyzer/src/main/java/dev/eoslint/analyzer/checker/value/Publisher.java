package dev.eoslint.analyzer.checker.value;

import java.util.function.Consumer;

/** A reactive chain, which does nothing until it is subscribed to. */
@FunctionalInterface
public interface Publisher extends Val {
  /**
   * Runs it to its end.
   *
   * @throws Thrown for an error signal
   */
  void subscribe(Consumer<Val> onNext);
}
