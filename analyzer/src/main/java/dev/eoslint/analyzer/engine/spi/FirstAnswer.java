package dev.eoslint.analyzer.engine.spi;

import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * Asks the parts of a composite in order. Questions can change the state, so none is asked after an
 * answer.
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
