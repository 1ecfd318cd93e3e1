package dev.eoslint.analyzer.engine.spi;

import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * Asks a list of models in order and returns the first non-empty answer, for {@link
 * CompositeSemantics} and {@link CompositeFramework}. Asking can change the abstract state, so no
 * model is asked after one has answered.
 */
final class FirstAnswer {
  private FirstAnswer() {}

  static <P, T> Optional<T> of(List<P> parts, Function<P, Optional<T>> question) {
    for (P part : parts) {
      Optional<T> answer = question.apply(part);
      if (answer.isPresent()) {
        return answer;
      }
    }
    return Optional.empty();
  }
}
