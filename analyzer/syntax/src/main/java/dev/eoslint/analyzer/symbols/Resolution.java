package dev.eoslint.analyzer.symbols;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What the {@link Resolver} has found.
 *
 * @param complete whether nothing else can be the answer. Code that is not in the sources, or a
 *     type that is only guessed, leaves it incomplete
 */
public record Resolution<T>(List<T> found, boolean complete) {

  static <T> Resolution<T> unknown() {
    return new Resolution<>(List.of(), false);
  }

  static <T> Resolution<T> of(Optional<T> answer, boolean complete) {
    return new Resolution<>(answer.stream().toList(), complete && answer.isPresent());
  }

  public Stream<T> stream() {
    return found.stream();
  }

  public Optional<T> first() {
    return found.isEmpty() ? Optional.empty() : Optional.of(found.get(0));
  }

  /** Returns the one thing that was found, even if the answer is incomplete. */
  public Optional<T> only() {
    return found.size() == 1 ? first() : Optional.empty();
  }
}
