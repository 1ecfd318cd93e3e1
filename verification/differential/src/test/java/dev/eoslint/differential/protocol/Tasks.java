package dev.eoslint.differential.protocol;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.locks.LockSupport;

/**
 * Schedules the tasks of one run, in one of two extreme orders that need no luck.
 *
 * <p>In turn, a task runs to its end as soon as it is started. Overlapping, it is held after its
 * first {@code beginTransaction()} until the main thread waits for something. So the next task gets
 * into that transaction, unless the program keeps it out.
 */
final class Tasks {
  private static final long POLL_NANOS = 50_000;
  private final boolean overlapping;
  private final Thread main = Thread.currentThread();
  private final List<Task> started = new CopyOnWriteArrayList<>();

  Tasks(boolean overlapping) {
    this.overlapping = overlapping;
  }

  Thread newThread(Runnable work) {
    return new Task(work);
  }

  boolean isAnyStarted() {
    return !started.isEmpty();
  }

  /** Holds the calling task, which has begun a transaction. Held tasks go on in their order. */
  void holdOnce() {
    if (Thread.currentThread() instanceof Task task && !task.wasHeld) {
      task.wasHeld = true;
      task.held = true;
      List<Task> earlier = started.stream().takeWhile(each -> !each.equals(task)).toList();
      do {
        LockSupport.parkNanos(POLL_NANOS);
      } while (isRunning(main) || earlier.stream().anyMatch(each -> each.held || isRunning(each)));
      task.held = false;
    }
  }

  static boolean isHeld(Thread thread) {
    return thread instanceof Task task && task.held;
  }

  void awaitAll() throws InterruptedException {
    for (Task task : started) {
      task.join();
    }
  }

  private static boolean isRunning(Thread thread) {
    return thread.getState() == Thread.State.RUNNABLE;
  }

  private final class Task extends Thread {
    private final Runnable work;
    private volatile boolean held;
    private boolean wasHeld;

    Task(Runnable work) {
      this.work = work;
    }

    // A thread takes its own monitor in order to end, so this method must not hold it.
    // The yield only saves time: the result does not depend on it.
    @SuppressWarnings({"UnsynchronizedOverridesSynchronized", "ThreadPriorityCheck"})
    @Override
    public void start() {
      started.add(this);
      if (overlapping) {
        super.start();
        // Spins, since a main thread that waits would release the held tasks.
        while (getState() == State.RUNNABLE) {
          Thread.yield();
        }
      } else {
        perform();
      }
    }

    @Override
    public void run() {
      perform();
    }

    private void perform() {
      try {
        work.run();
      } catch (RuntimeException | Error uncaught) {
        // It ends only this thread, as in a real process.
      }
    }
  }
}
