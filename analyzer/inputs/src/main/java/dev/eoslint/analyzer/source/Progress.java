package dev.eoslint.analyzer.source;

import dev.eoslint.analyzer.model.Site;
import java.util.concurrent.CancellationException;

/** Is told how far a run is. Calls come from several threads. */
public interface Progress {

  /** Ignores all calls. */
  Progress NONE = new Progress() {};

  /** Further modules are about to be analyzed. A run can schedule several batches. */
  default void modulesScheduled(int count) {}

  /**
   * Returns what to tell about the work on one of the scheduled modules, which begins now.
   *
   * @param folder from the root; empty for the root itself
   */
  default Progress inModule(String folder) {
    return this;
  }

  /** Work on an entry point begins, such as a run of its code or a search for its failures. */
  default Activity begin(String entryPoint, Site declaration) {
    return () -> {};
  }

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

  /** Work that has begun. */
  @FunctionalInterface
  interface Activity {
    /** The work is over, whether or not it has succeeded. */
    void end();
  }
}
