package dev.eoslint.analyzer.source;

import java.util.concurrent.CancellationException;

/** Is told how far a run is. Calls come from several threads. */
public interface Progress {

  /** Ignores all calls. */
  Progress NONE = new Progress() {};

  /** Further modules are about to be analyzed. A run can schedule several batches. */
  default void modulesScheduled(int count) {}

  /** One of the scheduled modules is done. */
  default void moduleAnalyzed() {}

  /** Returns whether nobody waits for the result any more. It is asked between steps of the run. */
  default boolean isCancelled() {
    return false;
  }

  /** Ends the run with a {@link CancellationException} if it {@link #isCancelled}. */
  default void checkCancelled() {
    if (isCancelled()) {
      throw new RunCancelled();
    }
  }
}
