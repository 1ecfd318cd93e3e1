package dev.eoslint.analyzer.dialect.reactor;

import dev.eoslint.analyzer.engine.domain.AbstractValue;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

/** What gets the elements of a publisher. */
public interface Downstream {

  /** Takes an element. */
  void next(AbstractValue element, Path path);

  /** Takes notice that a {@code Mono} ends without an element. */
  default void empty(Path path) {}

  /** Returns a downstream that changes the path of each signal and hands it on to this one. */
  default Downstream through(UnaryOperator<Path> change) {
    return of(
        (element, path) -> next(element, change.apply(path)), path -> empty(change.apply(path)));
  }

  /**
   * Returns a downstream that gives elements to {@code elements}, and emptiness to {@code nothing}.
   */
  static Downstream of(Downstream elements, Consumer<Path> nothing) {
    return new Downstream() {
      @Override
      public void next(AbstractValue element, Path path) {
        elements.next(element, path);
      }

      @Override
      public void empty(Path path) {
        nothing.accept(path);
      }
    };
  }
}
