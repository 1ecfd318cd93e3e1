package dev.eoslint.gradle;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Timer;
import java.util.TimerTask;
import org.gradle.api.logging.LogLevel;
import org.gradle.api.logging.Logger;

/** Logs a line now and then until it is closed, so that a slow task does not look stuck. */
final class ProgressLog extends TimerTask implements AutoCloseable {
  private static final Duration INTERVAL = Duration.ofSeconds(30);

  /** Some CI servers end a job that has printed nothing for ten minutes. */
  private static final Duration LONGEST_SILENCE = Duration.ofMinutes(5);

  private final Timer timer = new Timer("eoslint-progress", true);
  private final Logger logger;
  private final Path status;
  private Duration waited = Duration.ZERO;

  /** Takes the file in which the JVM of the analysis says how far it is. */
  ProgressLog(Logger logger, Path status) {
    this.status = status;
    this.logger = logger;
  }

  void start() {
    timer.schedule(this, INTERVAL.toMillis(), INTERVAL.toMillis());
  }

  @Override
  public void run() {
    waited = waited.plus(INTERVAL);
    boolean due = waited.toSeconds() % LONGEST_SILENCE.toSeconds() == 0;
    logger.log(
        due ? LogLevel.LIFECYCLE : LogLevel.INFO,
        "eoslint is still analyzing ({} s){}",
        waited.toSeconds(),
        status());
  }

  /**
   * Returns a colon and the text of the status file, or an empty string if the file is empty or
   * unreadable.
   */
  private String status() {
    try {
      String text = Files.readString(status);
      return text.isEmpty() ? "" : ": " + text;
    } catch (IOException untold) {
      return "";
    }
  }

  @Override
  public void close() {
    timer.cancel();
  }
}
