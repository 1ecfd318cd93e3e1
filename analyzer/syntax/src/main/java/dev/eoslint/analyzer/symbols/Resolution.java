package dev.eoslint.analyzer.symbols;

import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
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

  /** Returns whether the answer is complete, and all that was found passes {@code test}. */
  public boolean all(Predicate<? super T> test) {
    return complete && found.stream().allMatch(test);
  }

  /** Returns whether something that was found passes {@code test}. */
  public boolean any(Predicate<? super T> test) {
    return found.stream().anyMatch(test);
  }

  /** Returns whether nothing was found, although something may be there. */
  public boolean isUnknown() {
    return !complete && found.isEmpty();
  }

  /** Returns whether it is certain that there is nothing to find. */
  public boolean isNone() {
    return complete && found.isEmpty();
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
