package dev.eoslint.analyzer.check;

import java.util.List;
import java.util.Optional;
import java.util.function.BiPredicate;

/** Pairs the elements of two lists, each at most once. */
final class Pairs {

  private Pairs() {}

  /** Removes each element of {@code before} together with its first match in {@code now}. */
  static <A, B> void remove(List<A> before, List<B> now, BiPredicate<A, B> match) {
    for (A old : List.copyOf(before)) {
      Optional<B> same = now.stream().filter(each -> match.test(old, each)).findFirst();
      if (same.isPresent()) {
        before.remove(old);
        now.remove(same.get());
      }
    }
  }
}
