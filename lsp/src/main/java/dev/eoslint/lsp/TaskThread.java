package dev.eoslint.lsp;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** A thread that runs tasks in order, and outlives their faults. */
final class TaskThread implements AutoCloseable {

  private final ScheduledThreadPoolExecutor executor;
  private final Consumer<Throwable> faults;

  TaskThread(String name, Consumer<Throwable> faults) {
    this.faults = faults;
    this.executor =
        new ScheduledThreadPoolExecutor(
            1, task -> daemon(name, task), new ThreadPoolExecutor.DiscardPolicy());
    executor.setRemoveOnCancelPolicy(true);
  }

  static Thread daemon(String name, Runnable task) {
    Thread thread = new Thread(task, name);
    thread.setDaemon(true);
    return thread;
  }

  void run(Runnable task) {
    executor.execute(() -> guard(task));
  }

  @CanIgnoreReturnValue
  Timer runAfter(Duration delay, Runnable task) {
    Future<?> scheduled =
        executor.schedule(() -> guard(task), delay.toNanos(), TimeUnit.NANOSECONDS);
    return () -> scheduled.cancel(false);
  }

  /** Waits for the tasks so far, and drops all that come later. */
  void finish() {
    if (!executor.isShutdown()) {
      CompletableFuture.runAsync(executor::shutdown, executor).join();
    }
  }

  /** Drops the tasks that wait, and all that come later. */
  @Override
  public void close() {
    executor.shutdown();
    executor.getQueue().clear();
  }

  private void guard(Runnable task) {
    try {
      task.run();
    } catch (RuntimeException | VirtualMachineError | AssertionError | LinkageError fault) {
      faults.accept(fault);
    }
  }

  /** A task that waits for its time. */
  interface Timer {
    void cancel();
  }
}
