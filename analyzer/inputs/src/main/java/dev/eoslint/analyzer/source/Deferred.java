package dev.eoslint.analyzer.source;

import com.google.common.base.Suppliers;
import java.util.function.Supplier;

/**
 * A value that is made once, by whoever asks for it first; others wait for it. It can be used from
 * several threads.
 */
public final class Deferred<T> implements Supplier<T> {

  private final Supplier<T> value;

  /** Creates a value that {@code maker} makes when it is asked for. */
  public Deferred(Supplier<T> maker) {
    this.value = Suppliers.memoize(maker::get);
  }

  /** Returns the value. What the maker throws is thrown, and the next one to ask makes it anew. */
  @Override
  public T get() {
    return value.get();
  }
}
