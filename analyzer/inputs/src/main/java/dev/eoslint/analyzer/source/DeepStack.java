package dev.eoslint.analyzer.source;

import dev.eoslint.analyzer.source.path.RunInput;
import dev.eoslint.analyzer.source.path.RunThread;
import java.util.concurrent.Callable;
import java.util.concurrent.FutureTask;
import java.util.concurrent.ThreadFactory;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Runs work on a thread whose stack is deep enough for deeply nested sources. */
public final class DeepStack {

  private DeepStack() {}

  /**
   * Returns what {@code work} returns and throws what it throws.
   *
   * @throws IllegalStateException when the calling thread is interrupted
   */
  public static <T> T call(Supplier<T> work) {
    return on(task -> new RunThread(task, "eoslint", Workers.STACK_BYTES), work);
  }

  /** Like {@link #call(Supplier)}, and tells {@code listener} of each input that the work reads. */
  public static <T> T call(Supplier<T> work, Consumer<RunInput> listener) {
    return on(task -> new RunThread(task, "eoslint", Workers.STACK_BYTES, listener), work);
  }

  private static <T> T on(ThreadFactory threads, Supplier<T> work) {
    Callable<T> callable = work::get;
    FutureTask<T> task = new FutureTask<>(callable);
    Thread thread = threads.newThread(task);
    thread.start();
    try {
      return Workers.await(task);
    } finally {
      if (Thread.currentThread().isInterrupted()) {
        thread.interrupt();
      }
    }
  }
}
