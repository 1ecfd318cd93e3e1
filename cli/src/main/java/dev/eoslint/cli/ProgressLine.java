package dev.eoslint.cli;

import dev.eoslint.analyzer.source.Progress;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Timer;
import java.util.TimerTask;
import java.util.concurrent.atomic.AtomicInteger;

/** One line on standard error that shows how far a long run is, and is erased afterwards. */
final class ProgressLine implements Progress, AutoCloseable {

  private static final Duration DELAY = Duration.ofSeconds(2);
  private static final Duration INTERVAL = Duration.ofMillis(250);

  private final PrintWriter err;
  private final boolean enabled;
  private final Timer timer = new Timer("eoslint-progress", true);
  private final AtomicInteger scheduled = new AtomicInteger();
  private final AtomicInteger analyzed = new AtomicInteger();
  private int width;
  private boolean closed;

  ProgressLine(Surroundings surroundings) {
    this.err = new PrintWriter(surroundings.err(), false, StandardCharsets.UTF_8);
    // Some CI systems allocate a terminal, but their logs keep every redraw.
    this.enabled =
        surroundings.terminal()
            && !surroundings.has(Variable.CI)
            && !"dumb".equals(surroundings.value(Variable.TERM));
  }

  /** Returns a line that redraws itself until it is closed. */
  static ProgressLine start(Surroundings surroundings) {
    ProgressLine line = new ProgressLine(surroundings);
    long start = System.nanoTime();
    TimerTask redraw =
        new TimerTask() {
          @Override
          public void run() {
            line.draw(Duration.ofNanos(System.nanoTime() - start));
          }
        };
    line.timer.schedule(redraw, DELAY.toMillis(), INTERVAL.toMillis());
    return line;
  }

  @Override
  public void modulesScheduled(int count) {
    scheduled.addAndGet(count);
  }

  @Override
  public void moduleAnalyzed() {
    analyzed.incrementAndGet();
  }

  synchronized void draw(Duration elapsed) {
    if (enabled && !closed) {
      String step =
          scheduled.get() == 0
              ? "Reading files"
              : "Analyzing modules: " + analyzed + "/" + scheduled;
      String text = step + " (" + elapsed.toSeconds() + " s)";
      width = text.length();
      err.append('\r').append(text).flush();
    }
  }

  @Override
  public synchronized void close() {
    closed = true;
    timer.cancel();
    if (width > 0) {
      err.append('\r').append(" ".repeat(width)).append('\r').flush();
    }
  }
}
