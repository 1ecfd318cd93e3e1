package dev.eoslint.maven;

import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.apache.maven.plugin.logging.Log;
import org.jspecify.annotations.Nullable;

/**
 * Waits for the analysis and logs a line now and then, so that a slow build does not look stuck.
 */
final class LoggedWait {

  private static final Duration INTERVAL = Duration.ofSeconds(30);

  /** Some CI servers end a job that has printed nothing for ten minutes. */
  private static final Duration LONGEST_SILENCE = Duration.ofMinutes(5);

  /** A wait with a time limit, such as {@code BlockingQueue::poll}. */
  interface Poll<T> {
    /** Returns null if the time is up. */
    @Nullable T poll(long timeout, TimeUnit unit) throws InterruptedException;
  }

  private LoggedWait() {}

  /**
   * Returns the first answer of {@code answers}, however long that takes. Each line has the latest
   * status, and most are only for the debug log.
   */
  static <T> T until(Poll<T> answers, Supplier<String> status, Log log)
      throws InterruptedException {
    for (Duration waited = INTERVAL; ; waited = waited.plus(INTERVAL)) {
      T answer = answers.poll(INTERVAL.toSeconds(), TimeUnit.SECONDS);
      if (answer != null) {
        return answer;
      }
      String line = "eoslint is still analyzing (" + waited.toSeconds() + " s): " + status.get();
      if (waited.toSeconds() % LONGEST_SILENCE.toSeconds() == 0) {
        log.info(line);
      } else {
        log.debug(line);
      }
    }
  }
}
