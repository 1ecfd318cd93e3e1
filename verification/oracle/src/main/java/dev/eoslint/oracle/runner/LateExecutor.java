package dev.eoslint.oracle.runner;

import java.util.List;
import java.util.concurrent.AbstractExecutorService;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.FutureTask;
import java.util.concurrent.RunnableFuture;
import java.util.concurrent.TimeUnit;

/** Runs its tasks on the caller's thread, as late as a pool could. */
final class LateExecutor extends AbstractExecutorService {

  private final Life life;
  private boolean shutDown;

  LateExecutor(Life life) {
    this.life = life;
  }

  @Override
  protected <T> RunnableFuture<T> newTaskFor(Runnable task, T result) {
    return newTaskFor(Executors.callable(task, result));
  }

  @Override
  protected <T> RunnableFuture<T> newTaskFor(Callable<T> task) {
    return new FutureTask<>(task) {
      @Override
      public T get() throws InterruptedException, ExecutionException {
        life.runTasksUntil(this::isDone);
        return super.get();
      }

      @Override
      protected void setException(Throwable failure) {
        // A defect of the runner must not pass for a failed task.
        if (failure instanceof AssertionError defect) {
          throw defect;
        }
        super.setException(failure);
      }
    };
  }

  @Override
  public void execute(Runnable task) {
    life.runLater(task);
  }

  @Override
  public void shutdown() {
    shutDown = true;
    life.runTasksUntil(() -> false);
  }

  @Override
  public List<Runnable> shutdownNow() {
    throw Proxies.notModelled("shutdownNow");
  }

  @Override
  public boolean isShutdown() {
    return shutDown;
  }

  @Override
  public boolean isTerminated() {
    return shutDown;
  }

  @Override
  public boolean awaitTermination(long timeout, TimeUnit unit) {
    return shutDown;
  }
}
