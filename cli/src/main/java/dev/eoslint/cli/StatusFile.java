package dev.eoslint.cli;

import dev.eoslint.analyzer.source.path.DirectFileAccess;
import dev.eoslint.reports.RunProgress;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Timer;
import java.util.TimerTask;

/** Keeps the status of a run in a file, which the Gradle task logs while it waits. */
@DirectFileAccess("It only writes.")
final class StatusFile extends TimerTask {

  private static final Duration INTERVAL = Duration.ofSeconds(2);

  private final Timer timer = new Timer("eoslint-progress", true);
  private final Path file;
  private final RunProgress progress;

  private StatusFile(Path file, RunProgress progress) {
    this.file = file;
    this.progress = progress;
  }

  /** Returns a file that is kept up to date until it is stopped. */
  static StatusFile start(Path file, RunProgress progress) {
    StatusFile status = new StatusFile(file, progress);
    status.timer.schedule(status, INTERVAL.toMillis(), INTERVAL.toMillis());
    return status;
  }

  @Override
  public void run() {
    try {
      Files.writeString(file, progress.status());
    } catch (IOException unwritable) {
      // The task then logs only how long it has waited.
      stop();
    }
  }

  void stop() {
    timer.cancel();
  }
}
