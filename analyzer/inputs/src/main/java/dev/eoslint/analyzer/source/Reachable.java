package dev.eoslint.analyzer.source;

import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.function.Function;

/** The transitive closure of a relation. */
public final class Reachable {
  private Reachable() {}

  /** Returns {@code starts} and all that {@code next} leads to from them, breadth first. */
  public static <T> Set<T> from(Collection<T> starts, Function<T, Collection<T>> next) {
    Set<T> found = new LinkedHashSet<>();
    Deque<T> open = new ArrayDeque<>(starts);
    while (!open.isEmpty()) {
      T each = open.remove();
      if (found.add(each)) {
        open.addAll(next.apply(each));
      }
    }
    return found;
  }
}
