package dev.eoslint.oracle.runner;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;

/** The future of a send, which is delivered when somebody waits for it. */
final class Delivery<T> extends CompletableFuture<T> {

  private final Life life;

  Delivery(Life life) {
    this.life = life;
  }

  /** Returns a future that ends like that of a send. */
  @SuppressWarnings("FutureReturnValueIgnored") // The returned future takes over the result.
  static <T> Delivery<T> of(CompletableFuture<T> send, Life life) {
    Delivery<T> delivery = new Delivery<>(life);
    send.whenComplete((result, failure) -> {
      if (failure == null) {
        delivery.complete(result);
      } else {
        delivery.completeExceptionally(failure);
      }
    });
    return delivery;
  }

  @Override
  public T get() throws InterruptedException, ExecutionException {
    life.deliverUntil(this::isDone);
    return super.get();
  }

  @Override
  public T get(long timeout, TimeUnit unit) throws InterruptedException, ExecutionException {
    return get();
  }

  @Override
  public T join() {
    life.deliverUntil(this::isDone);
    return super.join();
  }
}
