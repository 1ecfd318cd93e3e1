package dev.eoslint.oracle.runner;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;

/** The future of a send, which is delivered when somebody waits for it. */
final class Delivery<T> extends CompletableFuture<T> {

  private final Life life;

  Delivery(Life life) {
    this.life = life;
  }

  @Override
  public T get() throws InterruptedException, ExecutionException {
    life.deliverUntil(this::isDone);
    return super.get();
  }

  @Override
  public T join() {
    life.deliverUntil(this::isDone);
    return super.join();
  }
}
