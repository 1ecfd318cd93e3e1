package dev.eoslint.analyzer.source;

import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The latest result of a computation over a tree, reused until an edit affects it. */
public final class Memo<T> {

  private @Nullable Entry<T> latest;

  private record Entry<T>(Object inputs, ReadSet reads, T result) {}

  /**
   * Returns the result for {@code sources}.
   *
   * @param inputs all else that the computation depends on, compared with {@code equals}
   * @param computation reads files only through the tree that it is given
   */
  public T get(SourceTree sources, Object inputs, Function<SourceTree, T> computation) {
    Entry<T> entry = latest;
    if (entry == null || !entry.inputs().equals(inputs) || !entry.reads().holdsIn(sources)) {
      ReadSet reads = new ReadSet(sources);
      entry = new Entry<>(inputs, reads, computation.apply(reads.track(sources)));
      latest = entry;
    }
    return entry.result();
  }
}
