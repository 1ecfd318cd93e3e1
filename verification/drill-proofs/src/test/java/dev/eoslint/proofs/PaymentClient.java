package dev.eoslint.proofs;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.HttpURLConnection;
import java.net.Proxy;
import java.net.URI;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/** The application's client of the {@link Payments} gateway. */
final class PaymentClient implements AutoCloseable {
  private final Billing billing;
  private final ExecutorService queue = Executors.newSingleThreadExecutor();

  PaymentClient(Billing billing) {
    this.billing = billing;
  }

  void charge(String order) {
    if (billing.mistake() == Billing.Mistake.QUEUES_IN_MEMORY) {
      queue.execute(() -> post(order));
    } else {
      post(order);
    }
  }

  private void post(String order) {
    try {
      var request =
          (HttpURLConnection)
              URI.create(billing.gateway() + order).toURL().openConnection(Proxy.NO_PROXY);
      request.setRequestMethod("POST");
      if (billing.mistake() != Billing.Mistake.NO_IDEMPOTENCY_KEY) {
        request.setRequestProperty("Idempotency-Key", order);
      }
      request.getInputStream().close();
    } catch (IOException refused) {
      throw new UncheckedIOException(refused);
    }
  }

  /** The queue is still worked off, so only a kill loses it. */
  @Override
  public void close() {
    queue.shutdown();
  }
}
