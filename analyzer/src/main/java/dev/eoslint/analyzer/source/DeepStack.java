package dev.eoslint.analyzer.source;

import dev.eoslint.analyzer.source.path.RunThread;
import java.util.concurrent.Callable;
import java.util.concurrent.FutureTask;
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
    Callable<T> callable = work::get;
    FutureTask<T> task = new FutureTask<>(callable);
    Thread thread = new RunThread(task, "eoslint", Workers.STACK_BYTES);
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
