package dev.eoslint.analyzer.checker.value;

import java.util.function.Consumer;

/**
 * The model checker's value for a reactive chain, such as a {@code Mono}, {@code Flux} or {@code
 * Uni}. It does nothing until it is subscribed to.
 */
@FunctionalInterface
public interface Publisher extends Val {
  /**
   * Runs it to its end.
   *
   * @throws Thrown for an error signal
   */
  void subscribe(Consumer<Val> onNext);
}
