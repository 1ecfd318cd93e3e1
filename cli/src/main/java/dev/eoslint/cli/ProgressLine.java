package dev.eoslint.cli;

import dev.eoslint.analyzer.rule.Severity;
import dev.eoslint.analyzer.source.Progress;
import dev.eoslint.reports.RunProgress;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Timer;
import java.util.TimerTask;

/**
 * Shows on standard error how far a long run is. A terminal gets one line that is redrawn and then
 * erased. A log gets a new line now and then, so that a slow job does not look stuck.
 */
final class ProgressLine implements AutoCloseable {

  private static final Duration DELAY = Duration.ofSeconds(2);
  private static final Duration INTERVAL = Duration.ofMillis(250);
  private static final Duration DELAY_IN_LOG = Duration.ofSeconds(10);
  private static final Duration INTERVAL_IN_LOG = Duration.ofSeconds(30);

  /** Some CI servers end a job that has printed nothing for ten minutes. */
  private static final Duration SILENCE_IN_BRIEF_LOG = Duration.ofMinutes(5);

  private static final int USUAL_COLUMNS = 80;

  private final PrintWriter err;
  private final boolean brief;
  private final boolean redraws;
  private final int columns;
  private final RunProgress progress;
  private final Timer timer = new Timer("eoslint-progress", true);
  private Duration due;
  private int width;
  private boolean closed;

  /** Takes whether the log is brief. Such a log gets a line only after minutes of silence. */
  ProgressLine(Surroundings surroundings, boolean brief) {
    this.brief = brief;
    this.err = new PrintWriter(surroundings.err(), false, StandardCharsets.UTF_8);
    // Some CI systems allocate a terminal, but their logs keep every redraw.
    this.redraws =
        !brief
            && surroundings.terminal()
            && !surroundings.has(Variable.CI)
            && !"dumb".equals(surroundings.value(Variable.TERM));
    this.columns = surroundings.columns().orElse(USUAL_COLUMNS);
    this.progress = new RunProgress(surroundings.nanoTime());
    Duration delayInLog = brief ? SILENCE_IN_BRIEF_LOG : DELAY_IN_LOG;
    this.due = redraws ? DELAY : delayInLog;
  }

  /** Returns a line that keeps showing the progress until it is closed. */
  static ProgressLine start(Surroundings surroundings) {
    return start(surroundings, /* brief= */ false);
  }

  /** Returns the same for a log that may be brief. */
  static ProgressLine start(Surroundings surroundings, boolean brief) {
    ProgressLine line = new ProgressLine(surroundings, brief);
    TimerTask redraw =
        new TimerTask() {
          @Override
          public void run() {
            line.draw();
          }
        };
    line.timer.schedule(redraw, DELAY.toMillis(), INTERVAL.toMillis());
    return line;
  }

  /** Returns what the run must tell how far it is. */
  Progress listener() {
    return progress;
  }

  /** Shows the progress, if it is time to. */
  synchronized void draw() {
    Duration elapsed = progress.elapsed();
    if (closed || elapsed.compareTo(due) < 0) {
      return;
    }
    String text = "Analyzing (" + elapsed.toSeconds() + " s): " + progress.status();
    if (redraws) {
      // A line that wraps cannot be redrawn, and a shorter one must cover the one before.
      String shown = text.substring(0, Math.min(text.length(), columns - 1));
      width = Math.max(width, shown.length());
      err.append('\r').append(shown).append(" ".repeat(width - shown.length())).flush();
    } else {
      due = elapsed.plus(brief ? SILENCE_IN_BRIEF_LOG : INTERVAL_IN_LOG);
      err.append(text).append('\n').flush();
    }
  }

  /** Erases the line and, after a long run, tells all but a brief log where the time has gone. */
  synchronized void finish(Severity minimumSeverity) {
    close();
    if (!brief) {
      progress.afterword(minimumSeverity).forEach(line -> err.append(line).append('\n'));
      err.flush();
    }
  }

  @Override
  public synchronized void close() {
    closed = true;
    timer.cancel();
    if (width > 0) {
      err.append('\r').append(" ".repeat(width)).append('\r').flush();
      width = 0;
    }
  }
}
