package dev.eoslint.drills;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import dev.eoslint.drills.InconclusiveDrillError.Reason;
import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.errors.RetriableException;

/** Waits for conditions and answers, each for at most {@code timeout}. */
record Waiter(Duration timeout) {
  static final Duration POLL_INTERVAL = Duration.ofMillis(20);

  /**
   * Polls a condition. Kafka's passing errors, as for a topic that has just been created, count as
   * "not yet".
   *
   * @param detail describes the state when the time is up
   */
  void until(Callable<Boolean> condition, Reason reason, Callable<String> detail) throws Exception {
    long start = System.nanoTime();
    while (true) {
      RetriableException obstacle = null;
      try {
        if (condition.call()) {
          return;
        }
      } catch (RetriableException passing) {
        obstacle = passing;
      }
      if (System.nanoTime() - start >= timeout.toNanos()) {
        throw new InconclusiveDrillError(
            reason, "after " + timeout.toMillis() + " ms, " + detail.call(), obstacle);
      }
      Thread.sleep(POLL_INTERVAL.toMillis());
    }
  }

  /** Returns the answer to a request, or throws Kafka's own exception. */
  @CanIgnoreReturnValue
  <T> T answer(Future<T> request) throws Exception {
    try {
      return request.get(timeout.toNanos(), TimeUnit.NANOSECONDS);
    } catch (ExecutionException failed) {
      throw failed.getCause() instanceof KafkaException cause ? cause : failed;
    }
  }
}
