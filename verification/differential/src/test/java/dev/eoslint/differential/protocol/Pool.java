package dev.eoslint.differential.protocol;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.AbstractExecutorService;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

/** An executor whose tasks {@link Tasks} schedules. At most {@code size} of them run at a time. */
final class Pool extends AbstractExecutorService {
  private final Tasks tasks;
  private final Semaphore free;
  private final List<Thread> threads = new ArrayList<>();
  private boolean shutDown;

  Pool(Tasks tasks, int size) {
    this.tasks = tasks;
    this.free = new Semaphore(size, true);
  }

  @Override
  public void execute(Runnable task) {
    Thread thread =
        tasks.newThread(() -> {
          free.acquireUninterruptibly();
          try {
            task.run();
          } finally {
            free.release();
          }
        });
    threads.add(thread);
    thread.start();
  }

  @Override
  public void shutdown() {
    shutDown = true;
  }

  @Override
  public List<Runnable> shutdownNow() {
    shutdown();
    return List.of();
  }

  @Override
  public boolean isShutdown() {
    return shutDown;
  }

  @Override
  public boolean isTerminated() {
    return shutDown && threads.stream().noneMatch(Thread::isAlive);
  }

  @Override
  public boolean awaitTermination(long timeout, TimeUnit unit) throws InterruptedException {
    for (Thread thread : threads) {
      thread.join();
    }
    return true;
  }
}
