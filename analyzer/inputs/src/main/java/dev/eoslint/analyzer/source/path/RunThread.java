package dev.eoslint.analyzer.source.path;

import java.util.function.Consumer;

/**
 * A daemon thread that tells a listener of each input that it, or a thread that it creates, reads.
 */
public final class RunThread extends Thread {

  private final Consumer<RunInput> listener;

  /** Creates a thread of the current run; a stack of 0 bytes has the default size. */
  public RunThread(Runnable work, String name, long stackBytes) {
    this(work, name, stackBytes, currentListener());
  }

  /** Creates the first thread of a run. The listener is called from all its threads. */
  public RunThread(Runnable work, String name, long stackBytes, Consumer<RunInput> listener) {
    super(null, work, name, stackBytes);
    this.listener = listener;
    setDaemon(true);
  }

  static Consumer<RunInput> currentListener() {
    return currentThread() instanceof RunThread thread ? thread.listener : input -> {};
  }
}
